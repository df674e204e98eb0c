#include "inbox/sqlite/caller_transaction.hpp"

#include <tuple>

#include "inbox/sql/answers.hpp"
#include "inbox/sqlite/dialect.hpp"
#include "inbox/sqlite/errors.hpp"

namespace inbox::sqlite {

bool commits_each(sqlite3* handle) noexcept {
  return sqlite3_get_autocommit(handle) != 0;
}

caller_transaction::caller_transaction(sqlite3* handle) : handle_{handle} {
  sqlite3_mutex_enter(sqlite3_db_mutex(handle_));
  is_outermost_ = commits_each(handle_);
}

caller_transaction::~caller_transaction() {
  std::ignore = undo(); // Only an exception leaves it open, and reports itself.
  sqlite3_mutex_leave(sqlite3_db_mutex(handle_));
}

expected<void> caller_transaction::begin(const table& target) {
  if (auto opened = run("SAVEPOINT inbox_enqueue"); !opened)
    return opened;
  is_open_ = true;
  return lock_for_writing(target);
}

/// SQLite waits for the write lock only if the transaction has read nothing
/// yet, so an empty write goes first. BEGIN IMMEDIATE would also lock every
/// attached file.
expected<void> caller_transaction::lock_for_writing(const table& target) {
  const std::string schema{target.name().schema()};
  if (sqlite3_txn_state(handle_, schema.empty() ? "main" : schema.c_str())
      == SQLITE_TXN_WRITE)
    return {};
  const dialect sql;
  const auto text = "INSERT INTO " + sql.quote_table(target.name()) + " ("
                    + sql.quote(target.id().name) + ") SELECT NULL WHERE 0";
  auto locked = run(text.c_str());
  // A view takes no such INSERT. The call's own statements report real errors.
  if (!locked && is_of_one_row(locked.error()) && !commits_each(handle_))
    return {};
  return locked;
}

expected<void> caller_transaction::commit() {
  auto released = run("RELEASE inbox_enqueue");
  is_open_ = !released;
  // An I/O error can come after the commit has reached the disk.
  if (!released && is_outermost_
      && released.error().code() == errc::connection_lost)
    return tl::make_unexpected(sql::maybe_stored(released.error()));
  return released;
}

failure caller_transaction::roll_back(failure cause) {
  if (!is_outermost_ && commits_each(handle_))
    return sql::ended_transaction(cause.code(), cause);
  const auto undone = undo();
  if (undone)
    return cause;
  return failure{errc::outcome_unknown,
                 cause.message() + "; its rollback failed too ("
                   + undone.error().message()
                   + "): run ROLLBACK on this connection, or close it"};
}

/// To release the outermost savepoint is to commit, which can fail again.
expected<void> caller_transaction::undo() {
  if (!std::exchange(is_open_, false) || commits_each(handle_))
    return {};
  return run(is_outermost_
               ? "ROLLBACK"
               : "ROLLBACK TO inbox_enqueue; RELEASE inbox_enqueue");
}

expected<void> caller_transaction::run(const char* text) {
  const int code = sqlite3_exec(handle_, text, nullptr, nullptr, nullptr);
  if (code != SQLITE_OK)
    return tl::make_unexpected(to_failure(code, handle_));
  return {};
}

} // namespace inbox::sqlite
