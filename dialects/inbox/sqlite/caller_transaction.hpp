#pragma once

#include <cstdint>

#include <sqlite3.h>

#include "inbox/sqlite/prepared.hpp"
#include "inbox/table/table.hpp"

namespace inbox::sqlite {

/// Makes the statements of one call on the caller's connection atomic. They
/// join the caller's transaction, or commit on their own if there is none.
///
/// It holds the connection's mutex while it lives. Otherwise the statements of
/// another thread would share its commit, or be rolled back with it.
class caller_transaction {
public:
  /// @pre `handle` is not null.
  explicit caller_transaction(sqlite3* handle);
  caller_transaction(const caller_transaction&) = delete;
  ~caller_transaction();

  /// Also waits for the write lock of the file that has `target`.
  [[nodiscard]] expected<void> begin(const table& target);
  [[nodiscard]] expected<void> commit();
  /// Undoes everything since `begin`, also after `begin` or `commit` has
  /// failed.
  /// @returns `cause`, or what else the caller has to know.
  [[nodiscard]] failure roll_back(failure cause);

private:
  bool has_write_lock(const table_name& target) const;
  void prepare_empty_write(const table& target);
  [[nodiscard]] expected<void> run_empty_write();
  [[nodiscard]] expected<void> undo();
  [[nodiscard]] expected<void> run(const char* text);

  sqlite3* handle_;
  std::optional<prepared> empty_write_; ///< if one is needed and possible
  std::int64_t last_rowid_ = 0;         ///< of the caller's last INSERT
  bool is_outermost_ = false;           ///< The caller has no transaction.
  bool has_read_ = false; ///< It has a snapshot, and no write lock.
  bool is_open_ = false;
};

/// Whether no transaction is open. After some errors, such as a full disk,
/// SQLite ends the transaction by itself.
bool commits_each(sqlite3* handle) noexcept;

} // namespace inbox::sqlite
