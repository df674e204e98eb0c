#include "inbox/mysql/enqueue.hpp"

#include "inbox/mysql/dialect.hpp"
#include "inbox/mysql/errors.hpp"
#include "inbox/mysql/lent_session.hpp"
#include "inbox/mysql/signal.hpp"
#include "inbox/sql/answers.hpp"
#include "inbox/statements/insertion.hpp"
#include "inbox/store/mail/signals.hpp"

namespace inbox::mysql {

namespace {

using ids = std::vector<row_id>;

/// "SAVEPOINT does not exist": the server has ended the transaction, or there
/// was none.
constexpr int no_savepoint = 1305;

failure ended(const failure& why) {
  return sql::ended_transaction(errc::conflict, why);
}

expected<ids> write(lent_session& on, const table& to, const new_rows& rows) {
  return insert_all(dialect{on.peer().which}, to, rows,
                    [&](const auto& what, std::span<const value> values) {
                      return on.run(what, values, to);
                    });
}

/// An insert outside of a transaction is committed by itself. When the session
/// is lost meanwhile, nobody knows whether the row is there.
failure may_be_written(failure why) {
  return why.is_session_lost() ? sql::unknown_after(why) : std::move(why);
}

expected<ids> write_one(lent_session& on, const table& to,
                        const new_rows& row) {
  return write(on, to, row).transform_error([&on](failure why) {
    if (on.has_ended(why))
      return ended(why);
    return on.has_inserted() ? sql::maybe_stored(why)
                             : may_be_written(std::move(why));
  });
}

/// Takes the rows back. When the server has ended the transaction, the failure
/// says so.
failure take_back(lent_session& on, failure why) {
  const auto back = on.run("ROLLBACK TO inbox_enqueue").and_then([&on] {
    return on.run("RELEASE SAVEPOINT inbox_enqueue");
  });
  if (back)
    return why;
  return number_of(back.error()) == no_savepoint ? ended(why) : back.error();
}

/// The server forgets a savepoint at once when there is no transaction, and so
/// the rollback to it shows whether there is one.
expected<void> open_savepoint(lent_session& on) {
  if (auto opened = on.run("SAVEPOINT inbox_enqueue"); !opened)
    return opened;
  const auto found = on.run("ROLLBACK TO inbox_enqueue");
  if (found)
    return {};
  if (number_of(found.error()) == no_savepoint)
    return refuse(errc::statement, "no transaction is open on this connection; "
                                   "begin one with START TRANSACTION");
  const auto released = on.run("RELEASE SAVEPOINT inbox_enqueue");
  return released || number_of(released.error()) == no_savepoint ? found
                                                                 : released;
}

/// Keeps the writes of `work` only if it succeeds.
template <class Work>
auto in_savepoint(lent_session& on, Work work) -> decltype(work()) {
  if (auto opened = open_savepoint(on); !opened)
    return std::unexpected(std::move(opened.error()));
  auto done = work();
  if (!done)
    return std::unexpected(take_back(on, done.error()));
  if (const auto kept = on.run("RELEASE SAVEPOINT inbox_enqueue"); !kept)
    return std::unexpected(take_back(on, kept.error()));
  return done;
}

expected<ids> write_all(lent_session& on, const table& to,
                        const new_rows& rows) {
  return in_savepoint(on, [&] { return write(on, to, rows); });
}

/// Runs `work` with the library's session settings, and restores the caller's.
template <class Work>
auto with_own_settings(lent_session& on, Work work) -> decltype(work()) {
  auto done = on.enter().and_then(work);
  const auto left = on.leave();
  if (left || (!done && done.error().is_session_lost()))
    return done;
  return std::unexpected(done ? sql::maybe_stored(left.error()) : left.error());
}

/// Adds rows by `write_one` or `write_all`, with the session set up for them
/// meanwhile.
expected<ids> add(::sql::Connection& in, const table& to, const new_rows& rows,
                  decltype(write_all)& by) {
  lent_session on{in};
  return with_own_settings(on, [&] { return by(on, to, rows); })
    .transform_error(
      [&to](failure why) { return of_insert(std::move(why), to); });
}

/// MariaDB has MySQL's name for it since 11.1.
std::string_view isolation_variable(const server& peer) {
  const auto& version = peer.facts.version;
  const bool has_old_name = peer.which == product::mariadb
                            && (version.starts_with("10.")
                                || version.starts_with("11.0."));
  return has_old_name ? "@@tx_isolation" : "@@transaction_isolation";
}

} // namespace

namespace detail {

expected<row_id> enqueue(::sql::Connection& in, const table& to,
                         const new_rows& row) {
  const auto by = wants_transaction(to) || row.debounces ? write_all
                                                         : write_one;
  return add(in, to, row, *by).transform([](ids made) {
    return std::move(made.front());
  });
}

expected<std::vector<row_id>>
enqueue_many(::sql::Connection& in, const table& to, const new_rows& rows) {
  return rows.count == 0 ? ids{} : add(in, to, rows, write_all);
}

} // namespace detail

expected<row_id> enqueue(::sql::Connection& in, const subscription& queue,
                         const new_row& row, time_point now) {
  return detail::enqueue(in, queue.description, rows_of(queue, {&row, 1}, now))
    .transform_error(naming(queue));
}

expected<std::vector<row_id>> enqueue_many(::sql::Connection& in,
                                           const subscription& queue,
                                           std::span<const new_row> rows,
                                           time_point now) {
  return detail::enqueue_many(in, queue.description, rows_of(queue, rows, now))
    .transform_error(naming(queue));
}

/// No variable shows a level that SET TRANSACTION has chosen, so the session
/// cannot tell whether it reads an old snapshot.
expected<signal_result> send_signal(::sql::Connection& transaction,
                                    const subscription& queue,
                                    const job_signal& signal, time_point now) {
  lent_session on{transaction};
  const auto run_one = [&on](const std::string& text,
                             std::span<const value> values) {
    return on.run_plain(text, values);
  };
  const auto belongs_to = [&](void* client) { return client == &transaction; };
  const auto write_it = [&] {
    const dialect speaks{on.peer().which};
    return write_signal({.sql = speaks,
                         .run = run_one,
                         .locking_clause = " FOR UPDATE",
                         .isolation = isolation_variable(on.peer()),
                         .belongs_to = belongs_to,
                         .sees_present = {}},
                        queue, signal, now);
  };
  return with_own_settings(on, [&] { return in_savepoint(on, write_it); });
}

} // namespace inbox::mysql
