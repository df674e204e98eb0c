#pragma once

// The test server behind a proxy that stalls and cuts. Included after
// CAF_SUITE is named.

#include "inbox/test/proxy.hpp"

#include "jobs_fixture.hpp"

namespace inbox::test {

/// A queue of one row, and sessions that a proxy is in between of.
struct proxy_fixture : lease_fixture {
  // One time-out each, so that a call which heeds the other one never ends.
  static constexpr session_settings hasty_connect{.connect_timeout = 400ms,
                                                  .statement_timeout = 1h};
  static constexpr session_settings hasty{.connect_timeout = 1h,
                                          .statement_timeout = 400ms};

  proxy_fixture() { enqueue(1); }

  postgres::address proxied() const {
    return unbox(postgres::read_address(
      "postgres://inbox:pass@127.0.0.1:" + std::to_string(between.port())
      + "/inbox?sslmode=disable&" + in_schema()));
  }

  std::unique_ptr<postgres::connection> closed(session_settings s) {
    return std::make_unique<postgres::connection>(proxied(), s);
  }

  std::unique_ptr<postgres::connection> through(session_settings s = {}) {
    auto c = closed(s);
    unbox(c->open());
    return c;
  }

  /// Whether the server comes to have no session that runs this.
  bool comes_to_rest(const std::string& text) {
    const auto until = std::chrono::steady_clock::now() + 10s;
    while (std::chrono::steady_clock::now() < until)
      if (count("SELECT count(*) FROM pg_stat_activity, pg_sleep(0.02) WHERE "
                "state = 'active' AND pid <> pg_backend_pid() AND query LIKE '%"
                + text + "%'")
          == 0)
        return true;
    return false;
  }

  proxy between{static_cast<std::uint16_t>(std::stoi(one("SHOW port")))};
};

} // namespace inbox::test
