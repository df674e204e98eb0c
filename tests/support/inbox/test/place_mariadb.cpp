// A MariaDB, or a MySQL where the tests' URL names one.
#include <cppconn/connection.h>
#include <cppconn/driver.h>
#include <cppconn/exception.h>
#include <cppconn/resultset.h>
#include <cppconn/resultset_metadata.h>
#include <cppconn/statement.h>

#include "inbox/mysql/address.hpp"
#include "inbox/mysql/pool.hpp"
#include "inbox/test/place.hpp"

namespace inbox::test {

namespace {

constexpr int no_such_thread = 1094;

class mariadb_client final : public raw_database {
public:
  explicit mariadb_client(const mysql::address& at) {
    ::sql::ConnectOptionsMap with;
    with["hostName"] = ::sql::SQLString{
      at.socket.empty() ? "tcp://" + at.host + ":" + std::to_string(at.port)
                        : "unix://" + at.socket};
    with["userName"] = ::sql::SQLString{at.user};
    with["password"] = ::sql::SQLString{at.password};
    link_.reset(get_driver_instance()->connect(with));
    // Whatever other tests set for all new sessions meanwhile.
    run("SET time_zone = '+00:00', wait_timeout = 28800, sql_mode = "
        "'STRICT_TRANS_TABLES,NO_BACKSLASH_ESCAPES'");
    // Newer MariaDBs refuse to write a row that a service has just written.
    run(is_mariadb() ? "SET max_recursive_iterations = 10000000"
                       "/*M!110602 , innodb_snapshot_isolation = OFF*/"
                     : "SET cte_max_recursion_depth = 10000000");
  }

  /// The connector cannot go through the results of several statements, so
  /// that each is sent alone: those of a DDL end with their lines.
  std::vector<raw_row> ask(const std::string& sql) override {
    std::vector<raw_row> rows;
    for (std::size_t at = 0; at < sql.size();) {
      const auto end = std::min(sql.find(";\n", at), sql.size());
      const std::unique_ptr<::sql::Statement> of{link_->createStatement()};
      if (of->execute(sql.substr(at, end - at)))
        rows = rows_of(*std::unique_ptr<::sql::ResultSet>{of->getResultSet()});
      at = end + 2;
    }
    return rows;
  }

  bool is_mariadb() {
    return ask("SELECT VERSION()")[0][0]->find("MariaDB") != std::string::npos;
  }

  std::int64_t add(const std::string& insert) override {
    run(insert);
    return count("SELECT LAST_INSERT_ID()");
  }
  std::string instant(time_point t) const override {
    return "'" + to_sql_text(t) + "'";
  }
  std::string shown(const std::string& column) const override {
    return "DATE_FORMAT(" + column + ", '%Y-%m-%d %H:%i:%s.%f')";
  }

private:
  static std::vector<raw_row> rows_of(::sql::ResultSet& of) {
    std::vector<raw_row> rows;
    const auto columns = of.getMetaData()->getColumnCount();
    while (of.next()) {
      raw_row row;
      for (unsigned c = 1; c <= columns; ++c)
        row.push_back(of.isNull(c)
                        ? std::nullopt
                        : std::optional{of.getString(c).asStdString()});
      rows.push_back(std::move(row));
    }
    return rows;
  }

  std::unique_ptr<::sql::Connection> link_;
};

/// The URL with another path.
std::string with_database(const std::string& url, const std::string& name) {
  const auto from = url.find('/', url.find("://") + 3);
  const auto to = std::min(url.find('?'), url.size());
  return url.substr(0, from + 1) + name + url.substr(to);
}

class mariadb final : public place {
public:
  mariadb(const std::string& unique, const std::string& server)
    : name_{"stand_" + unique}, url_{with_database(server, name_)} {
    auto at = mysql::read_address(server);
    if (!at)
      throw std::runtime_error{at.error().to_string()};
    at_ = std::move(*at);
    mariadb_client first{at_};
    first.run("DROP DATABASE IF EXISTS " + name_);
    first.run("CREATE DATABASE " + name_);
    // The statements of a session that is not open yet go by the scheme.
    url_.replace(0, url_.find(':'), first.is_mariadb() ? "mariadb" : "mysql");
  }

  const std::string& name() const override { return name_; }
  std::string url() const override { return url_; }

  std::unique_ptr<raw_database> client(duration) const override {
    auto made = std::make_unique<mariadb_client>(at_);
    made->run("USE " + name_);
    return made;
  }

  inbox::pool make_pool(const reach& with) const override {
    auto over = mysql::pool(with.other_url.value_or(url_),
                            {with.sessions, with.how_connected});
    over.listen_notify = with.listen_notify.value_or(false);
    return over;
  }

  type_names types() const override {
    return {"bigint AUTO_INCREMENT PRIMARY KEY", "longblob", "datetime(6)"};
  }

  std::string over_tcp(std::uint16_t port,
                       const std::string& login) const override {
    return url_.substr(0, url_.find("://") + 3)
           + (login.empty() ? at_.user : login)
           + "@127.0.0.1:" + std::to_string(port) + "/" + name_;
  }
  std::uint16_t port(raw_database& by) const override {
    return static_cast<std::uint16_t>(by.count("SELECT @@port"));
  }

  void create(raw_database& by) override {
    by.run("CREATE TABLE settlements (source text, id bigint, token text, "
           "seen text)");
  }

  void audit(raw_database& by, const std::string& of, bool leased,
             bool marks) override {
    const auto note = "INSERT INTO settlements VALUES ('" + of + "', OLD.id, "
                      + (leased ? "OLD.locked_until" : "NULL")
                      + ", UTC_TIMESTAMP(6))";
    const auto on = " ON " + of + " FOR EACH ROW ";
    by.run("CREATE TRIGGER gone_" + of + " AFTER DELETE" + on + note);
    if (marks)
      by.run("CREATE TRIGGER marked_" + of + " AFTER UPDATE" + on
             + "IF NOT (NEW.processed_at <=> OLD.processed_at) THEN " + note
             + "; END IF");
  }

  void keep_from_ending(raw_database& by, std::int64_t id) override {
    by.run("CREATE TRIGGER refuse BEFORE DELETE ON jobs FOR EACH ROW IF "
           "OLD.id = "
           + std::to_string(id)
           + " THEN SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = 'not this "
             "one'; END IF");
  }
  void let_end(raw_database& by) override { by.run("DROP TRIGGER refuse"); }
  void keep_from_changing(raw_database& by, std::int64_t id) override {
    by.run("CREATE TRIGGER keep BEFORE UPDATE ON jobs FOR EACH ROW IF OLD.id = "
           + std::to_string(id)
           + " THEN SET NEW.locked_until = OLD.locked_until, NEW.attempt = "
             "OLD.attempt; END IF");
  }

  void cut_sessions(raw_database& by) override {
    const std::string from = " FROM information_schema.processlist WHERE ";
    // Another test's connection shows this database while its query of the
    // catalog reads the triggers here.
    const auto reads_catalog = [](const raw_row& r) { return r.at(1) == "1"; };
    std::vector<raw_row> sessions;
    do {
      sessions = by.ask("SELECT id, info LIKE '%information_schema%'" + from
                        + "db = '" + name_ + "' AND id <> CONNECTION_ID()");
    } while (std::ranges::any_of(sessions, reads_catalog));
    for (const auto& r : sessions) {
      // One that has ended by itself meanwhile is no failure.
      try {
        by.run("KILL CONNECTION " + *r.at(0));
      } catch (const ::sql::SQLException& e) {
        if (e.getErrorCode() != no_such_thread)
          throw;
      }
      while (by.count("SELECT count(*)" + from + "id = " + *r.at(0)) > 0) {
      }
    }
    // One that ends while it reads a table's triggers leaves them broken for
    // everybody, until the server opens the table anew (MariaDB 10.11).
    by.run("FLUSH TABLES " + name_ + ".jobs");
  }

  void clear_away() override {
    mariadb_client{at_}.run("DROP DATABASE " + name_);
  }

private:
  std::string name_;
  std::string url_;
  mysql::address at_;
};

} // namespace

std::unique_ptr<place> mariadb_place(const std::string& unique,
                                     std::string server) {
  return std::make_unique<mariadb>(unique, server);
}

} // namespace inbox::test
