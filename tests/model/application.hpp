#pragma once

// An application's own connection, with the client library of its database.

#include <SQLiteCpp/Database.h>
#include <cppconn/driver.h>
#include <cppconn/resultset.h>
#include <cppconn/statement.h>
#include <pqxx/pqxx>

#include "inbox/mysql/address.hpp"
#include "inbox/mysql/signal.hpp"
#include "inbox/postgres/signal.hpp"
#include "inbox/sqlite/signal.hpp"

namespace inbox::model {

/// One open transaction. Its destructor rolls back.
class application {
public:
  virtual ~application() = default;

  /// Throws what the client library throws.
  virtual void execute(const std::string& sql) = 0;
  virtual expected<signal_result>
  send(const subscription& queue, const job_signal& message, time_point now)
    = 0;
  virtual void commit() { execute("COMMIT"); }
};

class postgres_application final : public application {
public:
  explicit postgres_application(const std::string& url) : link_{url} {}

  void execute(const std::string& sql) override { transaction_.exec(sql); }
  expected<signal_result> send(const subscription& queue,
                               const job_signal& message,
                               time_point now) override {
    return postgres::send_signal(transaction_, queue, message, now);
  }
  void commit() override { transaction_.commit(); }

private:
  pqxx::connection link_;
  pqxx::work transaction_{link_};
};

class mysql_application final : public application {
public:
  explicit mysql_application(const mysql::address& server)
    : link_{get_driver_instance()->connect(
      server.socket.empty()
        ? "tcp://" + server.host + ":" + std::to_string(server.port)
        : "unix://" + server.socket,
      server.user, server.password)} {}

  void execute(const std::string& sql) override {
    const std::unique_ptr<::sql::Statement> statement{link_->createStatement()};
    if (statement->execute(sql)) // An unread result blocks the connection.
      const std::unique_ptr<::sql::ResultSet> rows{statement->getResultSet()};
  }
  expected<signal_result> send(const subscription& queue,
                               const job_signal& message,
                               time_point now) override {
    return mysql::send_signal(*link_, queue, message, now);
  }

private:
  std::unique_ptr<::sql::Connection> link_;
};

class sqlite_application final : public application {
public:
  explicit sqlite_application(const std::string& file)
    : link_{file, SQLite::OPEN_READWRITE, 30'000} {}

  void execute(const std::string& sql) override { link_.exec(sql); }
  expected<signal_result> send(const subscription& queue,
                               const job_signal& message,
                               time_point now) override {
    return sqlite::send_signal(link_, queue, message, now);
  }

private:
  SQLite::Database link_;
};

} // namespace inbox::model
