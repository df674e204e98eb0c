#pragma once

#include <atomic>
#include <condition_variable>
#include <map>
#include <mutex>
#include <optional>
#include <span>
#include <string>
#include <thread>

#include "inbox/mysql/cells.hpp"
#include "inbox/mysql/client.hpp"
#include "inbox/mysql/lock_limit.hpp"
#include "inbox/mysql/server.hpp"

namespace inbox::mysql {

/// What one statement answered.
struct answer {
  shared_rows rows{};         ///< null for a statement without a result
  std::uint64_t affected = 0; ///< rows that it met
  std::uint64_t changed = 0;  ///< rows to which an UPDATE gave other values
};

/// A statement that the server has prepared. Its link outlives it.
struct prepared {
  prepared(prepared_ptr made, std::string_view text);

  prepared_ptr handle;
  unsigned placeholders;
  /// The columns of its result; none for a statement without a result.
  std::vector<column_facts> columns;
  /// MariaDB does not tell the columns of RETURNING before there are rows, and
  /// MySQL not those of EXPLAIN. So this also goes by the words of the text.
  bool gives_rows;
  /// The connector cannot read a JSON column in the result of a prepared
  /// statement. Such a statement is sent as text, with its values in it.
  bool is_sent_as_text;
};

/// One session with a server whose every call ends: with the answer, after the
/// read time-out, or by `interrupt`. It speaks UTC at READ COMMITTED. One
/// thread uses it; `interrupt` and `is_lost` may be called from any.
///
/// Invariant: once the session has failed, the link is lost for ever. It never
/// connects a second time, since its user relies on what the session holds
/// (B73).
class link {
public:
  link(address where, session_settings bounds)
    : where_{std::move(where)}, bounds_{bounds} {}
  ~link();
  link(const link&) = delete;
  link& operator=(const link&) = delete;

  /// Connects, logs in and sets the session up.
  expected<server> open(const server_rules& rules = {});

  /// Runs a text without placeholders.
  expected<answer> run(std::string_view text);

  /// Runs a text with these values, one for each placeholder. It is prepared
  /// now if it is not yet.
  /// @param counts the column of a claim's result that counts attempts.
  /// @returns `errc::too_large` for a value that would make the server end the
  ///          session.
  expected<answer> run(std::string_view text,
                       std::span<const value_view> values,
                       const std::optional<count_column>& counts = {});

  /// The prepared form of a text, which is prepared now if it is not yet. Valid
  /// until the next call.
  expected<prepared*> prepare(std::string_view text);
  /// Lets a text be prepared again.
  void forget(std::string_view text);

  // Transactions are begun and ended by texts: the connector's own calls do not
  // tell when the session is gone.

  /// @param level what SET TRANSACTION ISOLATION LEVEL takes; empty for READ
  ///        COMMITTED.
  expected<void> begin(std::string_view level = {});
  /// @returns `errc::outcome_unknown` when the session ended in the commit.
  expected<void> commit();
  /// The same, and begins the next transaction at the same level.
  expected<void> commit_and_begin();
  /// Ends the transaction. The link counts it as ended also when the server
  /// does not answer.
  void roll_back() noexcept;
  bool in_transaction() const noexcept { return in_transaction_; }

  /// Applies to the statements that follow.
  lock_limit& lock_waits() noexcept { return lock_limit_; }

  /// Waits without talking to the server.
  /// @returns `errc::connection_lost` when interrupted.
  expected<void> pause(duration span);

  /// Refuses by `errc::connection_lost` when the session is not open or was
  /// lost.
  expected<void> usable() const;
  /// What a handler writes by, while nothing else uses the link.
  ::sql::Connection& client() noexcept { return *client_; }
  /// The handler writes in the open transaction. When the server undoes that,
  /// as after a deadlock, what is written next must not commit by itself.
  void lend();

  bool is_lost() const noexcept { return is_lost_.load(); }
  /// Why it was lost, once it is.
  const std::optional<failure>& lost() const noexcept { return lost_; }
  void lose(const failure& why);

  /// Ends the session through another one, and with it the call under way. Any
  /// thread; waits for nothing.
  void interrupt() noexcept;

  /// Where the server is, as it may be shown: "mysql at db:3306".
  const std::string& place() const noexcept { return where_.description; }
  /// What the server is; after `open`.
  const server& peer() const noexcept { return peer_; }
  const session_settings& bounds() const noexcept { return bounds_; }

private:
  template <class F>
  auto guarded(F call) -> decltype(call());
  template <class F>
  expected<answer> within_lock_limit(std::string_view text, F run);
  expected<void> check_values(const prepared& how,
                              std::span<const value_view> values) const;
  failure caught(const std::exception& thrown);
  expected<void> end_transaction(std::string_view text);
  expected<void> take_back();
  expected<server> log_in(const server_rules& rules);
  expected<void> identify();
  void kill() noexcept;

  address where_; ///< `open` sets the password; constant afterwards
  const session_settings bounds_;
  connection_ptr client_;
  statement_ptr plain_; ///< runs texts without placeholders
  std::map<std::string, prepared, std::less<>> prepared_;
  server peer_;
  lock_limit lock_limit_;
  bool in_transaction_ = false;
  bool commits_each_ = true; ///< autocommit
  std::optional<failure> lost_;
  std::atomic<bool> is_lost_{false};
  std::chrono::steady_clock::time_point begun_; ///< the call under way

  std::mutex guard_; ///< of what `interrupt` uses from another thread
  bool is_calling_ = false;
  bool is_interrupted_ = false;
  std::condition_variable interrupted_;
  std::string identity_lock_; ///< empty unless the server granted it
  std::thread killer_;
};

} // namespace inbox::mysql
