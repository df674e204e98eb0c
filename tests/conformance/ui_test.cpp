// A service with a page over its queues.
#define CAF_SUITE ui
#include "inbox/test/unit.hpp"

#include <httplib.h>
#include <nlohmann/json.hpp>

#include "inbox/monitor/ui.hpp"
#include "inbox/test/server.hpp"
#include "inbox/test/stand.hpp"

using namespace inbox;
using namespace inbox::test;

CAF_TEST(a service shows the queues that it serves) {
  stand s{cell::sqlite_lease};
  auto& served = s.make_service();
  served.serve(s.queue({.poll_interval = 50ms}), s.seen.answering(ack()));
  unbox(served.start());
  const auto page = unbox(
    ui::open(s.make_pool(), served.queues(), {.port = 0}));
  const auto url = page.url();
  httplib::Client browser{url.substr(0, url.find("/#token="))};
  INBOX_UNTIL(s, browser.Get("/api/queues")->body.find("\"name\":\"emails\"")
                   != std::string::npos);
  CAF_CHECK_EQUAL(browser.Get("/")->status, 200);
}

CAF_TEST(a service tells its page how quickly rows are finished) {
  stand s{cell::sqlite_lease};
  auto& served = s.make_service();
  served.serve(s.queue({.poll_interval = 50ms}), s.seen.answering(ack()));
  unbox(served.start());
  const auto page = unbox(ui::open(
    s.make_pool(), served.queues(),
    {.port = 0, .figures = [&served] { return served.snapshot().queues; }}));
  const auto url = page.url();
  httplib::Client browser{url.substr(0, url.find("/#token="))};
  const auto rate = [&] {
    return nlohmann::json::parse(
      browser.Get("/api/queues")
        ->body)["queues"][0]["now"]["finished_a_second"];
  };
  INBOX_UNTIL(s, rate() == 0);
  // The rate falls to zero again unless jobs keep coming.
  const auto rises_with_another_job = [&] {
    s.add();
    return rate() > 0;
  };
  INBOX_UNTIL(s, rises_with_another_job());
}

CAF_TEST(a page that others could read wants a token) {
  stand s{cell::sqlite_lease};
  const auto refused = refusal(
    ui::open(s.make_pool(), {s.queue()}, {.address = "0.0.0.0", .port = 0}));
  CAF_CHECK_EQUAL(refused.code(), errc::invalid_setting);
  const std::string token = "a token of the host's";
  const auto page = unbox(
    ui::open(s.make_pool(), {s.queue()},
             {.address = "0.0.0.0", .port = 0, .token = token}));
  CAF_CHECK_EQUAL(page.url().find(token), std::string::npos);
  const auto port = page.url().substr(page.url().rfind(':') + 1);
  httplib::Client browser{"http://127.0.0.1:"
                          + port.substr(0, port.size() - 1)};
  CAF_CHECK_EQUAL(browser.Get("/api/queues")->status, 401);
  CAF_CHECK_EQUAL(
    browser.Get("/api/queues", {{"Authorization", "Bearer " + token}})->status,
    200);
}

CAF_TEST(a page on this host requires the token that it was given) {
  stand s{cell::sqlite_lease};
  const auto page = unbox(
    ui::open(s.make_pool(), {s.queue()}, {.port = 0, .token = "configured"}));
  httplib::Client browser{page.url().substr(0, page.url().size() - 1)};
  CAF_CHECK_EQUAL(browser.Get("/api/rows?queue=emails&state=ready")->status,
                  401);
  const httplib::Headers proxied{{"Authorization", "Bearer configured"},
                                 {"Origin", "https://queues.example"}};
  CAF_CHECK_EQUAL(
    browser.Get("/api/rows?queue=emails&state=ready", proxied)->status, 200);
}

namespace {

/// Counts the connections that are made to a real database.
class counting_database final : public database {
public:
  explicit counting_database(shared_database real) : real_{std::move(real)} {}

  const dialect& speaks() const noexcept override { return real_->speaks(); }
  const std::string& description() const noexcept override {
    return real_->description();
  }
  std::unique_ptr<connection> connect() const override {
    ++connections;
    return real_->connect();
  }

  mutable std::atomic<int> connections = 0;

private:
  shared_database real_;
};

} // namespace

CAF_TEST(requests share one connection and replace it when it was closed) {
  for (const auto where : {cell::postgres_lease, cell::mariadb_lease}) {
    if (!is_there(where))
      continue;
    for (const auto limit :
         {std::optional<std::uint32_t>{}, std::optional{1U}}) {
      stand s{where};
      s.add();
      const auto counted = std::make_shared<counting_database>(
        unbox(s.make_pool().to));
      const auto page = unbox(
        ui::open({.to = shared_database{counted}, .connection_limit = limit},
                 {s.queue()}, {.port = 0}));
      const auto url = page.url();
      httplib::Client browser{url.substr(0, url.find("/#token="))};
      const auto list = [&] {
        return browser.Get("/api/rows?queue=emails&state=ready")->status;
      };
      for (int i = 0; i < 5; ++i)
        CAF_CHECK_EQUAL(list(), 200);
      CAF_CHECK(counted->connections
                <= (limit ? 1 : 2)); // one is for the plots
      // Cutting a second connection while it opens would count as an outage.
      if (!limit)
        continue;
      s.cut_sessions();
      CAF_CHECK_EQUAL(list(), 200);
    }
  }
}

CAF_TEST(a request that waits for a lock ends at its deadline) {
  if (!is_there(cell::postgres_lease))
    return;
  stand s{cell::postgres_lease};
  s.how_connected.statement_timeout = 1h;
  const auto page = unbox(ui::open(s.make_pool(), {s.queue()}, {.port = 0}));
  const auto url = page.url();
  httplib::Client browser{url.substr(0, url.find("/#token="))};
  browser.set_read_timeout(600);
  const auto* rows = "/api/rows?queue=emails&state=ready";
  s.db().run("BEGIN; LOCK TABLE jobs");
  const auto refused = browser.Get(rows);
  s.db().run("COMMIT");
  CAF_CHECK_EQUAL(refused->status, 503);
  CAF_CHECK(refused->body.find("took longer") != std::string::npos);
  CAF_CHECK_EQUAL(browser.Get(rows)->status, 200);
}
