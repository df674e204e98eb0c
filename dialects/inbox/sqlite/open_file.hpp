#pragma once

#include <chrono>
#include <memory>
#include <optional>

#include <SQLiteCpp/Database.h>

#include "inbox/sqlite/breaker.hpp"
#include "inbox/sqlite/location.hpp"
#include "inbox/sqlite/statement_values.hpp"
#include "inbox/sqlite/write_queue.hpp"
#include "inbox/statements/driver.hpp"

namespace inbox::sqlite {

/// An open database, and what ends its calls: the statement time-out, the
/// longest wait for a lock, or an interruption by another thread. Used by one
/// thread.
///
/// SQLiteCpp opens and closes the connection. Statements use SQLite's own
/// functions, which return codes instead of throwing and do not copy values.
class open_file {
public:
  /// Opens an existing file for reading and writing. Its first page is read,
  /// which finds out whether it is a database.
  /// @param stop outlives the file.
  /// @returns `errc::connect`, or `errc::busy` when somebody holds it locked.
  static expected<std::unique_ptr<open_file>>
  open(const location& where, const session_settings& bounds, breaker& stop);

  ~open_file();

  sqlite3* raw() const noexcept { return db_.getHandle(); }

  /// From now on that one ends its calls, and has to outlive them.
  void obey(breaker& stop) noexcept;

  encoding stores() const noexcept { return stores_; }

  /// Begins a call. The statement time-out counts from now on.
  void start_call() noexcept;

  /// The failure that a result code of this call stands for.
  failure fault(int code) const;

  /// Whether another file lies at the path now, or none. What is written here
  /// would be lost. It looks once a second at most.
  bool is_replaced() noexcept;

  bool is_writable() const noexcept;
  bool in_transaction() const noexcept;

  /// Begins a transaction. One that locks the file at once waits for a turn
  /// among the writers of this process before.
  expected<void> begin(transaction_mode how = transaction_mode::immediate);
  /// The mode of the last call of `begin`.
  transaction_mode last_mode() const noexcept { return last_mode_; }

  /// A handler uses the connection now, and no time-out of ours counts.
  /// @param beside its other connection, which it may wait for in vain.
  void start_handler(const lent_client* beside = nullptr) noexcept {
    deadline_.reset();
    beside_ = beside;
    would_block_itself_ = false;
  }

  /// Whether a write of this handler would have waited for its own transaction.
  bool would_block_itself() const noexcept { return would_block_itself_; }

  SQLite::Database& client() noexcept { return db_; }

  /// @returns `errc::outcome_unknown` when the disk failed in the commit;
  ///          after any other failure nothing of the transaction is written.
  expected<void> commit();

  void roll_back() noexcept;

  /// Waits for a turn among the writers of this process.
  expected<write_turn> enter_queue();

  /// Runs one text without values or rows.
  expected<void> run(const char* text);

private:
  open_file(SQLite::Database db, const session_settings& bounds, breaker& stop);
  static int on_busy(void* self, int waits);
  static int on_progress(void* self);

  SQLite::Database db_;
  session_settings bounds_;
  breaker* stop_;
  encoding stores_ = encoding::utf16;
  std::optional<write_queue::instant> deadline_;
  write_queue::instant busy_until_;
  const lent_client* beside_ = nullptr;
  bool would_block_itself_ = false;
  transaction_mode last_mode_ = transaction_mode::standard;
  write_queue::instant next_look_{}; ///< when to look at the path
  std::shared_ptr<write_queue> writers_;
  write_turn turn_; ///< held from `begin` to the transaction's end
};

} // namespace inbox::sqlite
