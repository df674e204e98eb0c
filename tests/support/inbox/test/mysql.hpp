#pragma once

// Sessions with the test server, which is a MySQL or a MariaDB.

#include <memory>

#include "inbox/mysql/connection.hpp"
#include "inbox/mysql/dialect.hpp"
#include "inbox/test/server_fixture.hpp"

namespace inbox::test {

/// An open session of a test, and a database of its own to work in that goes
/// when the test ends.
class mysql_fixture : public server_fixture<mysql::connection> {
public:
  static bool is_skipped() { return !mysql_url(); }

  mysql_fixture() : server_fixture{mysql_url().value()} {
    const auto first = make(unbox(mysql::read_address(url_)));
    unbox(first->open());
    unbox(first->execute("DROP DATABASE IF EXISTS " + schema_, {}));
    unbox(first->execute("CREATE DATABASE " + schema_, {}));
    main_ = connect();
  }

  ~mysql_fixture() {
    // On a session of its own: the test may have broken off the other.
    auto last = make(where());
    if (last->open())
      (void)last->execute("DROP DATABASE " + schema_, {});
  }

  bool is_mariadb() const { return found_->get() == mysql::product::mariadb; }

  mysql::address where() const {
    auto at = unbox(mysql::read_address(url_));
    at.database = schema_;
    return at;
  }

  std::unique_ptr<mysql::connection>
  make(mysql::address at, session_settings settings = {}) const {
    return std::make_unique<mysql::connection>(std::move(at), settings, found_);
  }

  std::unique_ptr<mysql::connection>
  connect(session_settings settings = {}) const {
    auto c = make(where(), settings);
    unbox(c->open());
    return c;
  }

  /// Ends another session as an operator would.
  void kill(mysql::connection& other) {
    const auto id = unbox(other.execute("SELECT CONNECTION_ID()", {}))
                      .rows->at(0, 0)
                      .to_display();
    run("KILL CONNECTION " + id);
    while (count("SELECT count(*) FROM information_schema.processlist WHERE "
                 "id = "
                 + id)
           > 0) {
    }
  }

private:
  mysql::shared_product found_ = std::make_shared<mysql::known_product>(
    mysql::product::mysql);
};

} // namespace inbox::test
