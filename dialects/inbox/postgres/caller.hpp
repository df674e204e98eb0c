#pragma once

#include <functional>

#include "inbox/postgres/enqueue.hpp"
#include "inbox/postgres/pqxx.hpp"
#include "inbox/workflow/job_signal.hpp"

namespace inbox::postgres {

/// A result as text. NULL is empty.
struct text_result {
  std::vector<std::vector<std::string>> rows;
  Oid first_type = 0; ///< of the first column, if there are rows
};

/// The caller's connection, of libpqxx or libpq, for one call of the library.
class caller_connection {
public:
  /// Whether a statement that runs twice in a row may be prepared. That is
  /// allowed only within `in_savepoint`.
  enum class reuse : bool { no, yes };

  virtual ~caller_connection() = default;

  /// Runs a statement. Values that are UTF-8 arrive as such, whatever the
  /// connection's encoding.
  expected<text_result> run(const std::string& text, const texts& values = {},
                            reuse prepared = reuse::no);

  /// Sets the connection's encoding to UTF-8 while `body` runs.
  template <class Body>
  auto with_utf8(Body body) -> decltype(body());

  /// Keeps the writes of `body` only if it succeeds. Either way the transaction
  /// stays usable, and nothing that `body` has prepared remains.
  /// @param name differs from that of an enclosing call.
  template <class Body>
  [[nodiscard]] auto in_savepoint(const std::string& name, Body body)
    -> decltype(body()) {
    if (auto opened = command("SAVEPOINT " + name); !opened)
      return std::unexpected(opened.error());
    const auto release = [&] {
      return deallocate_all().and_then(
        [&] { return command("RELEASE " + name); });
    };
    auto done = body().and_then([&](auto result) {
      return release().transform([&] { return std::move(result); });
    });
    if (done)
      return done;
    auto undone = command("ROLLBACK TO " + name).and_then(release);
    // If that has failed too, so has the transaction, and nothing can commit.
    if (undone || done.error().is_session_lost())
      return done;
    return std::unexpected(undone.error());
  }

  /// The OID of each placeholder of a statement, one in each row.
  [[nodiscard]] expected<text_result> describe(const std::string& text);

  /// Whether each statement commits by itself.
  virtual bool commits_each() const = 0;
  /// Ends an error message that begins with "... needs a transaction, and ".
  virtual std::string transaction_advice() const = 0;
  /// See `signal_transaction::belongs_to`.
  virtual bool belongs_to(void*) const { return false; }

private:
  virtual expected<text_result>
  execute(const std::string& text, const texts& values, reuse prepared) = 0;
  virtual expected<std::string> encoding() const = 0;
  /// Releases the statement that `reuse::yes` has prepared.
  /// @pre the transaction has not failed, or has rolled back to a savepoint.
  virtual expected<void> deallocate() { return {}; }

  [[nodiscard]] expected<void> command(const std::string& text);
  /// A rollback does not remove prepared statements.
  [[nodiscard]] expected<void> deallocate_all();

  bool has_described_ = false; ///< The statement of `describe` is prepared.
};

/// Adds one row, with a savepoint only if it may replace another.
expected<row_id> insert_row(caller_connection& in, const table& to,
                            const new_rows& row, enqueue_options how);

/// Adds all rows or none.
expected<std::vector<row_id>> insert_rows(caller_connection& in,
                                          const table& to, const new_rows& rows,
                                          enqueue_options how);

/// Stores a signal or a message.
expected<signal_result> insert_signal(caller_connection& caller,
                                      const subscription& queue,
                                      const job_signal& signal, time_point now);

} // namespace inbox::postgres
