#pragma once

// Sessions with the test server.

#include <memory>

#include "inbox/postgres/connection.hpp"
#include "inbox/postgres/dialect.hpp"
#include "inbox/postgres/pool.hpp"
#include "inbox/test/server_fixture.hpp"

namespace inbox::test {

/// Whether a call ends in an exception of this type.
template <class Exception, class F>
bool throws(F call) {
  try {
    call();
  } catch (const Exception&) {
    return true;
  }
  return false;
}

/// An open session of a test, and a schema of its own to work in that goes
/// when the test ends.
class postgres_fixture : public server_fixture<postgres::connection> {
public:
  static bool is_skipped() { return !postgres_url(); }

  postgres_fixture() : server_fixture{postgres_url().value()} {
    url_ += (url_.find('?') == url_.npos ? "?" : "&") + in_schema();
    main_ = connect();
    run("DROP SCHEMA IF EXISTS " + schema_ + " CASCADE");
    run("CREATE SCHEMA " + schema_);
  }

  ~postgres_fixture() {
    // On a session of its own: the test may have broken off the other.
    postgres::connection last{where(), {}};
    if (last.open())
      (void)last.execute("DROP SCHEMA " + schema_ + " CASCADE", {});
  }

  postgres::address where() const {
    return unbox(postgres::read_address(url_));
  }

  /// The setting of a URL by which its sessions are in the test's schema.
  std::string in_schema() const { return "options=-csearch_path%3D" + schema_; }

  std::unique_ptr<postgres::connection>
  connect(session_settings settings = {}) const {
    auto c = std::make_unique<postgres::connection>(where(), settings);
    unbox(c->open());
    return c;
  }

  /// Ends another session's backend as an operator would.
  void kill(postgres::connection& other) {
    run("SELECT pg_terminate_backend("
        + std::to_string(PQbackendPID(other.lent().raw())) + ", 5000)");
  }
};

} // namespace inbox::test
