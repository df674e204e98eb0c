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
  last_rowid_ = sqlite3_last_insert_rowid(handle_);
  is_outermost_ = commits_each(handle_);
  has_read_ = sqlite3_txn_state(handle_, nullptr) == SQLITE_TXN_READ;
}

caller_transaction::~caller_transaction() {
  std::ignore = undo(); // Only an exception leaves it open, and reports itself.
  empty_write_.reset(); // while the mutex is held
  sqlite3_set_last_insert_rowid(handle_, last_rowid_);
  sqlite3_mutex_leave(sqlite3_db_mutex(handle_));
}

/// SQLite waits for the write lock only if the transaction has read nothing
/// yet, so an empty write goes first. BEGIN IMMEDIATE would also lock every
/// attached file.
expected<void> caller_transaction::begin(const table& target) {
  if (!has_write_lock(target.name()))
    prepare_empty_write(target);
  auto opened = run("SAVEPOINT inbox_enqueue");
  // A progress handler can fail a statement that has had its effect.
  is_open_ = opened || is_outermost_;
  if (!opened)
    return opened;
  auto locked = run_empty_write();
  if (locked || locked.error().code() != errc::busy || !has_read_)
    return locked;
  return std::unexpected(
    failure{errc::busy, "another connection is writing or has written, and "
                        "this one cannot wait because it has begun to read; "
                        "finish its open queries, and start its transactions "
                        "with BEGIN IMMEDIATE"}
      .with_native(locked.error().native()));
}

/// A name without a schema may also mean a table in an attached file.
bool caller_transaction::has_write_lock(const table_name& target) const {
  const auto* schema = target.schema().empty() ? "main"
                                               : target.schema().c_str();
  return sqlite3_txn_state(handle_, schema) == SQLITE_TXN_WRITE
         && sqlite3_table_column_metadata(
              handle_, schema, target.name().c_str(), nullptr, nullptr, nullptr,
              nullptr, nullptr, nullptr)
              == SQLITE_OK;
}

/// A view takes no such INSERT. The call's own statements report real errors.
void caller_transaction::prepare_empty_write(const table& target) {
  const dialect sql;
  const auto text = "INSERT INTO " + sql.quote_table(target.name()) + " ("
                    + sql.quote(target.id().name) + ") SELECT NULL WHERE 0";
  if (auto made = prepared::make(handle_, text))
    empty_write_ = std::move(*made);
}

expected<void> caller_transaction::run_empty_write() {
  return empty_write_ ? empty_write_->each_row([] {}) : expected<void>{};
}

expected<void> caller_transaction::commit() {
  auto released = run("RELEASE inbox_enqueue");
  is_open_ = !released;
  // An I/O error can come after the commit has reached the disk.
  if (!released && is_outermost_
      && released.error().code() == errc::connection_lost)
    return std::unexpected(sql::maybe_stored(released.error()));
  return released;
}

failure caller_transaction::roll_back(failure cause) {
  const auto undone = undo();
  if (!is_outermost_ && commits_each(handle_))
    return sql::ended_transaction(cause.code(), cause);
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
  auto undone = run(is_outermost_
                      ? "ROLLBACK"
                      : "ROLLBACK TO inbox_enqueue; RELEASE inbox_enqueue");
  // An interrupt lasts while the caller has an open query, and no statement can
  // be prepared then. An interrupted write ends the transaction, though.
  if (!undone && !commits_each(handle_))
    std::ignore = run_empty_write();
  return commits_each(handle_) ? expected<void>{} : undone;
}

expected<void> caller_transaction::run(const char* text) {
  const int code = sqlite3_exec(handle_, text, nullptr, nullptr, nullptr);
  if (code != SQLITE_OK)
    return std::unexpected(to_failure(code, handle_));
  return {};
}

} // namespace inbox::sqlite
