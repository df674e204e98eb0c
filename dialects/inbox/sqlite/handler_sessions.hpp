#pragma once

#include "inbox/sqlite/open_file.hpp"

namespace inbox::sqlite {

/// A session's open transaction while a handler writes in it.
class database_client final : public lent_client {
public:
  explicit database_client(open_file& of) : of_{of} { of_.start_handler(); }

  void* native() noexcept override { return &of_.client(); }

  std::optional<failure> let_go() override {
    if (of_.in_transaction())
      return std::nullopt;
    return failure{errc::handler_failed,
                   "the handler ended its transaction; the outcome ends it, so "
                   "return ack or retry instead"};
  }

  /// What others write after it has read, it cannot write over.
  bool minds_other_writes() const noexcept override {
    return sqlite3_txn_state(of_.raw(), "main") != SQLITE_TXN_NONE;
  }

  expected<void>
  without_write_lock(const std::function<void()>& wait) override {
    const auto mode = of_.last_mode();
    of_.roll_back();
    wait();
    of_.start_call();
    auto begun = of_.begin(mode);
    if (!begun) // The first error counts. `let_go` expects a transaction.
      (void)of_.begin(transaction_mode::deferred);
    of_.start_handler();
    return begun;
  }

private:
  open_file& of_;
};

/// A session that handlers use for queries of their own.
class database_session final : public handler_client {
public:
  explicit database_session(open_file& of) : of_{of} {}

  void* native() noexcept override { return &of_.client(); }

  bool begin(const lent_client* beside) override {
    of_.start_handler(beside);
    return !of_.is_replaced();
  }

  std::optional<failure> end() override {
    const bool is_open = of_.in_transaction();
    of_.roll_back();
    if (of_.would_block_itself())
      return failure{
        errc::would_block_itself,
        "the handler's transaction has written, so a write through its client "
        "would wait for that transaction; use the handler's transaction"};
    return is_open ? std::optional{left_open()} : std::nullopt;
  }

private:
  open_file& of_;
};

} // namespace inbox::sqlite
