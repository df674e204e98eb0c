#pragma once

#include <functional>
#include <memory>
#include <string>
#include <variant>

#include <cppconn/connection.h>

#include "inbox/mysql/jobs.hpp"
#include "inbox/postgres/jobs.hpp"
#include "inbox/sqlite/jobs.hpp"

namespace bench {

/// @param listens sets `listen_notify`; otherwise it keeps its default.
inbox::pool open_pool(const std::string& url, bool listens);

/// An application's own connection, through the database's client library.
class application {
public:
  /// Throws if it cannot connect. A MySQL URL must have no password.
  explicit application(const std::string& url);

  /// Passes a new transaction to `write`, and commits it.
  void commit(const auto& write) {
    std::visit([&write](auto& connection) { commit_on(*connection, write); },
               connection_);
  }

private:
  static void commit_on(pqxx::connection& connection, const auto& write) {
    pqxx::work transaction{connection};
    write(transaction);
    transaction.commit();
  }
  static void commit_on(sql::Connection& connection, const auto& write) {
    write(connection);
    connection.commit();
  }
  static void commit_on(SQLite::Database& connection, const auto& write) {
    connection.exec("BEGIN IMMEDIATE");
    write(connection);
    connection.exec("COMMIT");
  }

  std::variant<std::unique_ptr<pqxx::connection>,
               std::unique_ptr<sql::Connection>,
               std::unique_ptr<SQLite::Database>>
    connection_;
};

/// Runs `work` in eight threads, each with its own connection, and waits for
/// them. SQLite allows one writer at a time, and gets one thread.
void run_applications(const std::string& url,
                      const std::function<void(application&)>& work);

} // namespace bench
