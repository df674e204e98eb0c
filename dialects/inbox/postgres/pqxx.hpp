#pragma once

// The seam over libpqxx's versions: everything that differs between 6, 7 and 8
// is here, in pqxx.cpp and in the installed transaction.hpp.

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <libpq-fe.h>
#include <pqxx/connection>
#include <pqxx/dbtransaction>
#include <pqxx/result>
#include <pqxx/version>

#if PQXX_VERSION_MAJOR < 7
#include <pqxx/connectionpolicy>
#endif

namespace inbox::postgres {

#if PQXX_VERSION_MAJOR < 7
using pqxx_connection = pqxx::connection_base;
#else
using pqxx_connection = pqxx::connection;
#endif

/// The values of a statement's placeholders; nothing stands for NULL.
using texts = std::vector<std::optional<std::string>>;

/// Runs a text with values for its placeholders.
pqxx::result run_with(pqxx::transaction_base& in, const std::string& text,
                      const texts& values);
/// The same for what was prepared under a name.
pqxx::result run_prepared(pqxx::transaction_base& in, const std::string& name,
                          const texts& values);

/// A session's connection as libpqxx takes it. libpqxx opens and closes
/// nothing, and never connects a second time on its own. The session outlives
/// it, and is idle and out of pipeline mode meanwhile.
#if PQXX_VERSION_MAJOR < 7
class lent_connection final : private pqxx::connectionpolicy,
                              private pqxx::connection_base {
public:
  explicit lent_connection(PGconn* lent);
  ~lent_connection() noexcept;

  pqxx_connection& operator*() noexcept { return *this; }

private:
  handle do_startconnect(handle now) override;
  handle do_completeconnect(handle now) override { return now; }
  handle do_dropconnect(handle) noexcept override { return nullptr; }
  handle do_disconnect(handle) noexcept override { return nullptr; }
  bool is_ready(handle now) const noexcept override { return now != nullptr; }

  handle lent_; ///< null once libpqxx has taken it
};
#else
class lent_connection final {
public:
  explicit lent_connection(PGconn* lent)
    : on_{pqxx::connection::seize_raw_connection(lent)} {}
  ~lent_connection() noexcept { std::move(on_).release_raw_connection(); }

  pqxx_connection& operator*() noexcept { return on_; }

private:
  pqxx::connection on_;
};
#endif

/// A session's open transaction, for a handler that writes in it with libpqxx.
/// The session begins and ends it: a `commit` or an `abort` here does nothing
/// but be remembered, and the session then refuses to commit.
class borrowed_transaction final : public pqxx::dbtransaction {
public:
  /// @pre the session has begun a transaction.
  explicit borrowed_transaction(pqxx_connection& lent);
  ~borrowed_transaction() noexcept override;

  /// The call that a handler must not make; nothing when it made none.
  const std::optional<std::string>& misuse() const noexcept { return misuse_; }

private:
#if PQXX_VERSION_MAJOR < 7
  void do_begin() override {}
  pqxx::result do_exec(const char query[]) override;
#endif
#if PQXX_VERSION_MAJOR < 8
  void do_commit() override {
    note_misuse("commit");
  }
  void do_abort() override {
    note_misuse("abort");
  }
#else
  void do_commit(pqxx::sl) override {
    note_misuse("commit");
  }
  void do_abort(pqxx::sl) override {
    note_misuse("abort");
  }
#endif
  void note_misuse(const char* call);

  std::optional<std::string> misuse_;
  bool ending_ = false;
};

} // namespace inbox::postgres
