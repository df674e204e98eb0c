#pragma once

// A caller's connection of each client library, on which a chosen statement
// fails.

#include "inbox/postgres/pqxx.hpp"
#include "inbox/test/proxy.hpp"
#include "targets.hpp"

namespace inbox::test {

enum class statement_fault {
  refusal,      ///< The statement fails, and the connection stays.
  interruption, ///< On SQLite, that of a write also ends the transaction.
  lost_request,
  lost_reply,
};

class faulty_client {
public:
  virtual ~faulty_client() = default;

  /// @returns the first value, if there is one; nothing after an error.
  virtual std::optional<std::string> ask(const std::string& text) = 0;
  /// The calls use a new transaction, or none.
  virtual writer begin(bool in_transaction) = 0;
  /// @returns whether the transaction of `begin` has committed.
  virtual bool commit() { return ask("COMMIT").has_value(); }
  /// The settings that a call may change for a while, and prepared statements.
  virtual std::string settings() = 0;

  /// Lets that many statements pass first.
  virtual void arm(statement_fault fault, int passing) = 0;
  /// @returns whether the fault has happened.
  virtual bool disarm() = 0;
};

template <class Db, class Client>
writer faulty_writer(write_shop& shop, Client& client) {
  auto calls = caller_writer<Db>(shop, client);
  calls.add_rows = [&client](const subscription& queue,
                             std::span<const new_row> rows) -> std::string {
    using mysql::enqueue, mysql::enqueue_many, postgres::enqueue,
      postgres::enqueue_many, sqlite::enqueue, sqlite::enqueue_many;
    if (rows.size() == 1)
      return result_text(enqueue(client, queue, rows.front()));
    const auto ids = enqueue_many(client, queue, rows);
    return ids ? "added" : error_text(ids.error());
  };
  return calls;
}

template <class Ask>
std::optional<std::string> unless_thrown(Ask ask) {
  try {
    return ask();
  } catch (const std::exception&) {
    return std::nullopt;
  }
}

/// An authorizer refuses a statement, and a trace callback interrupts one.
class faulty_sqlite final : public faulty_client {
public:
  faulty_sqlite(write_shop& shop, bool uses_c_api)
    : shop_{shop},
      uses_c_api_{uses_c_api},
      database_{login_of(shop).database, SQLite::OPEN_READWRITE, 60'000} {
    database_.exec("PRAGMA synchronous = OFF");
  }

  std::optional<std::string> ask(const std::string& text) override {
    return unless_thrown([&] {
      SQLite::Statement query{database_, text};
      return query.executeStep() ? query.getColumn(0).getString() : "";
    });
  }

  writer begin(bool in_transaction) override {
    if (in_transaction)
      database_.exec("BEGIN");
    return uses_c_api_ ? faulty_writer<sqlite_db>(shop_, handle_)
                       : faulty_writer<sqlite_db>(shop_, database_);
  }

  std::string settings() override {
    const bool has_statement = sqlite3_next_stmt(handle_, nullptr) != nullptr;
    return ask("PRAGMA busy_timeout").value()
           + (has_statement ? ", a prepared statement" : "");
  }

  void arm(statement_fault fault, int passing) override {
    fault_ = fault;
    passing_ = passing;
    has_failed_ = false;
    sqlite3_trace_v2(handle_, SQLITE_TRACE_STMT, on_start, this);
    sqlite3_set_authorizer(handle_, on_prepare, this);
  }

  bool disarm() override {
    sqlite3_trace_v2(handle_, 0, nullptr, nullptr);
    sqlite3_set_authorizer(handle_, nullptr, nullptr);
    return has_failed_;
  }

private:
  bool strikes(statement_fault fault) {
    return fault == fault_ && passing_ <= 0
           && !std::exchange(has_failed_, true);
  }

  static int on_start(unsigned /*event*/, void* client, void* /*statement*/,
                      void* /*text*/) {
    auto& self = *static_cast<faulty_sqlite*>(client);
    if (self.strikes(statement_fault::interruption))
      sqlite3_interrupt(self.handle_);
    --self.passing_;
    return 0;
  }

  static int on_prepare(void* client, int /*action*/, const char* /*first*/,
                        const char* /*second*/, const char* /*schema*/,
                        const char* /*trigger*/) {
    auto& self = *static_cast<faulty_sqlite*>(client);
    return self.strikes(statement_fault::refusal) ? SQLITE_DENY : SQLITE_OK;
  }

  write_shop& shop_;
  bool uses_c_api_;
  SQLite::Database database_;
  sqlite3* handle_ = database_.getHandle();
  statement_fault fault_{};
  int passing_ = 0;
  bool has_failed_ = false;
};

/// A proxy cuts the connection, or sends the server a statement that fails in
/// place of the caller's.
class proxied_client : public faulty_client {
public:
  explicit proxied_client(write_shop& shop)
    : shop_{shop},
      login_{login_of(shop)},
      proxy_{static_cast<std::uint16_t>(std::stoi(login_.port))} {}

  void arm(statement_fault what, int passing) override {
    has_failed_ = false;
    proxy_.filter([this, what, passing](std::string& request) mutable {
      const auto start = statement_in(request);
      if (!start || passing-- != 0)
        return fault::none;
      has_failed_ = true;
      if (what == statement_fault::lost_request)
        return fault::cut_before;
      if (what == statement_fault::lost_reply)
        return fault::cut_after;
      request = request.substr(0, *start) + failing_statement();
      return fault::none;
    });
  }

  bool disarm() override {
    proxy_.filter({});
    return has_failed_;
  }

protected:
  std::string postgres_url() const {
    return "postgres://" + login_.user + "@127.0.0.1:"
           + std::to_string(proxy_.port()) + "/" + login_.database
           + "?sslmode=disable&client_encoding=LATIN1&options=-csearch_path%3D"
           + std::string{shop_.queue.description.name().schema()};
  }

  std::string postgres_settings() {
    return ask("SELECT concat_ws(' ', current_setting('client_encoding'), "
               "(SELECT string_agg(name, ' ') FROM pg_prepared_statements))")
      .value_or("unknown");
  }

  write_shop& shop_;
  client_login login_;
  proxy proxy_;

private:
  /// MySQL's client also sends packets that get no reply.
  std::optional<std::size_t> statement_in(const std::string& request) const {
    if (is_postgres(shop_.where))
      return 0;
    constexpr std::string_view query_prepare_execute = "\x03\x16\x17";
    for (std::size_t at = 0; at + 4 < request.size();) {
      if (query_prepare_execute.find(request[at + 4]) != std::string::npos)
        return at;
      at += 4 + static_cast<unsigned char>(request[at])
            + std::size_t{256} * static_cast<unsigned char>(request[at + 1]);
    }
    return std::nullopt;
  }

  /// A query in the server's protocol, whose reply fits any request.
  std::string failing_statement() const {
    if (is_postgres(shop_.where)) {
      const std::string text = "SELECT 1 / 0";
      return std::string{'Q', 0, 0, 0, static_cast<char>(text.size() + 5)}
             + text + '\0';
    }
    const std::string text = "SIGNAL SQLSTATE '45000'";
    return std::string{static_cast<char>(text.size() + 1), 0, 0, 0, 3} + text;
  }

  std::atomic<bool> has_failed_{false};
};

class faulty_libpq final : public proxied_client {
public:
  using proxied_client::proxied_client;
  ~faulty_libpq() override { PQfinish(handle_); }

  std::optional<std::string> ask(const std::string& text) override {
    const std::shared_ptr<PGresult> result{PQexec(handle_, text.c_str()),
                                           PQclear};
    if (PQresultStatus(result.get()) == PGRES_FATAL_ERROR)
      return std::nullopt;
    return PQntuples(result.get()) > 0 ? PQgetvalue(result.get(), 0, 0) : "";
  }

  writer begin(bool in_transaction) override {
    if (PQstatus(handle_) != CONNECTION_OK)
      PQreset(handle_);
    if (in_transaction)
      run_command(handle_, "BEGIN");
    return faulty_writer<postgres_db>(shop_, handle_);
  }

  std::string settings() override { return postgres_settings(); }

private:
  PGconn* handle_ = PQconnectdb(postgres_url().c_str());
};

class faulty_pqxx final : public proxied_client {
public:
  using proxied_client::proxied_client;

  std::optional<std::string> ask(const std::string& text) override {
    return unless_thrown([&] {
      const auto found = postgres::run_with(*work_, text, {});
      return std::string{found.empty() ? "" : found[0][0].c_str()};
    });
  }

  writer begin(bool in_transaction) override {
    work_.reset();
    if (!connection_ || !connection_->is_open())
      connection_.emplace(postgres_url());
    if (in_transaction)
      work_ = std::make_unique<pqxx::work>(*connection_);
    else
      work_ = std::make_unique<pqxx::nontransaction>(*connection_);
    return faulty_writer<postgres_db>(shop_, *work_);
  }

  bool commit() override {
    const auto committed = unless_thrown([this] {
      work_->commit();
      return "";
    });
    begin(false);
    return committed.has_value();
  }

  std::string settings() override { return postgres_settings(); }

private:
  std::optional<pqxx::connection> connection_;
  std::unique_ptr<pqxx::transaction_base> work_;
};

class faulty_mysql final : public proxied_client {
public:
  using proxied_client::proxied_client;

  std::optional<std::string> ask(const std::string& text) override {
    return unless_thrown([&]() -> std::string {
      const mysql::statement_ptr query{connection_->createStatement()};
      if (!query->execute(text))
        return "";
      const mysql::result_ptr rows{query->getResultSet()};
      return rows->next() ? rows->getString(1).asStdString() : "";
    });
  }

  writer begin(bool in_transaction) override {
    if (!connection_ || !ask("DO 0"))
      connect();
    if (in_transaction)
      CAF_REQUIRE(ask("START TRANSACTION"));
    return faulty_writer<mysql_db>(shop_, *connection_);
  }

  std::string settings() override {
    return ask("SELECT CONCAT_WS(' ', @@character_set_client, "
               "@@character_set_results, @@collation_connection, @@time_zone, "
               "@@sql_mode, @@autocommit)")
      .value_or("unknown");
  }

private:
  void connect() {
    auto address = unbox(mysql::read_address(shop_.url()));
    address.socket.clear();
    address.host = "127.0.0.1";
    address.port = proxy_.port();
    address.plain_text = true;
    connection_ = mysql::open_client(address, {});
    CAF_REQUIRE(ask(foreign_settings(shop_) + ", autocommit = 1"));
  }

  mysql::connection_ptr connection_;
};

} // namespace inbox::test
