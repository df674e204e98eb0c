// Figures and health as a client over HTTP sees them.
#define CAF_SUITE monitor
#include "operators.hpp"

#include <arpa/inet.h>
#include <httplib.h>

#include "inbox/actors/outbox.hpp"
#include "inbox/admin/job_counter.hpp"
#include "inbox/monitor/monitor.hpp"
#include "inbox/monitor/ui.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

struct answer {
  int status = 0;
  std::string text;
};

answer get(const monitor& from, const char* path) {
  httplib::Client client{"127.0.0.1", from.port()};
  const auto came = client.Get(path);
  return came ? answer{came->status, came->body} : answer{};
}

/// A TCP connection that sends exactly what a test says.
class raw_client {
public:
  explicit raw_client(std::uint16_t port) {
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_port = htons(port);
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    CAF_REQUIRE_EQUAL(
      ::connect(socket_, reinterpret_cast<sockaddr*>(&address), sizeof address),
      0);
  }
  ~raw_client() { ::close(socket_); }
  raw_client(const raw_client&) = delete;

  /// @returns all that the server sends until it closes the connection.
  std::string exchange(const std::string& request) const {
    ::send(socket_, request.data(), request.size(), MSG_NOSIGNAL);
    std::string response;
    for (char byte = 0; ::recv(socket_, &byte, 1, 0) == 1;)
      response += byte;
    return response;
  }

private:
  int socket_ = ::socket(AF_INET, SOCK_STREAM, 0);
};

std::int64_t server_connections(stand& s) {
  return s.db().count(
    s.is_postgres()
      ? "SELECT count(*) FROM pg_stat_activity WHERE application_name = '"
          + s.place_name() + "'"
      : "SELECT count(*) FROM information_schema.processlist WHERE db = '"
          + s.place_name() + "' AND id <> CONNECTION_ID()");
}

} // namespace

CAF_TEST(a service is ready from its start to its drain) {
  stand s{cell::sqlite_lease};
  auto& served = s.make_service();
  served.serve(s.queue({.poll_interval = 50ms}), s.seen.answering(ack()));
  const auto seen = unbox(monitor::open(served, {.port = 0}));
  CAF_CHECK_EQUAL(get(seen, "/health/ready").status, 503);
  CAF_CHECK_EQUAL(get(seen, "/health/live").status, 200);
  unbox(served.start());
  INBOX_UNTIL(s, get(seen, "/health/ready").status == 200);
  s.add();
  INBOX_UNTIL(s, s.count() == 0);
  INBOX_UNTIL(s, get(seen, "/metrics")
                     .text.find("inbox_acked_rows_total{queue=\"emails\"} 1\n")
                   != std::string::npos);
  const auto figures = get(seen, "/metrics").text;
  for (const char* line : {"inbox_run_seconds_count{queue=\"emails\"} 1\n",
                           "inbox_wait_seconds_count{queue=\"emails\"} 1\n",
                           "inbox_full_claims_total{queue=\"emails\"} 1\n"})
    CAF_CHECK(figures.find(line) != std::string::npos);
  served.drain();
  CAF_CHECK_EQUAL(get(seen, "/health/ready").status, 503);
  CAF_CHECK_EQUAL(get(seen, "/health/live").status, 200);
}

CAF_TEST(metrics tell what the tables hold) {
  stand s{cell::sqlite_lease, {.created_at = true}};
  s.add({.group = "others", .age = 1h});
  s.add({.due_in = 1h});
  const outbox records{
    s.make_pool(), {.when = processed::when_sent, .unsent = unsent::set_aside}};
  outbox{records}.track("others", s.queue().description);
  auto& served = s.make_service();
  served.serve(s.queue(), s.seen.answering(ack()));
  served.use(records);
  const auto seen = unbox(
    monitor::open(served, {.port = 0, .counts_after = 0s}));
  const auto silent = unbox(monitor::open(
    served, {.port = 0, .counts_rows = false, .counts_after = 0s}));
  unbox(served.start());
  const auto tells = [](const monitor& from, const char* line) {
    return get(from, "/metrics").text.find(line) != std::string::npos;
  };
  for (const char* line :
       {"\ninbox_table_rows{queue=\"emails\",state=\"delayed\"} 1\n",
        "\ninbox_table_oldest_ready_seconds{queue=\"emails\"} 0\n",
        "\ninbox_table_runnable_rows{queue=\"emails\"} 0\n",
        "\ninbox_outbox_waiting_records{outbox=\"others\"} 1\n",
        "\ninbox_outbox_oldest_seconds{outbox=\"others\"} 36"})
    INBOX_UNTIL(s, tells(seen, line));
  CAF_CHECK(!tells(silent, "inbox_table_rows"));
}

CAF_TEST(a service that ended by itself is not alive) {
  stand s{cell::sqlite_lease};
  s.add();
  auto& served = s.serve(s.queue({.on_failure = fail_fast}),
                         [](const call&, context&) -> handled {
                           return refuse(errc::handler_failed, "no");
                         });
  const auto seen = unbox(monitor::open(served, {.port = 0}));
  INBOX_UNTIL(s, get(seen, "/health/live").status == 503);
}

CAF_TEST(an address that is taken is refused) {
  stand s{cell::sqlite_lease};
  const auto& served = s.make_service();
  const auto first = unbox(monitor::open(served, {.port = 0}));
  const auto second = monitor::open(served, {.port = first.port()});
  CAF_REQUIRE(!second);
  CAF_CHECK_EQUAL(second.error().code(), errc::invalid_setting);
}

CONFORMANCE("C-235", "who counts the rows of a key does not change their order") {
  stand s{where, {.partition_key = true}};
  for (int i = 0; i < 120; ++i)
    s.add({.partition_key = "ada"});
  const auto queue = s.queue({.workers = 4, .workers_by_key = true});
  const operator_beside ada{s};
  const auto counter = unbox(
    job_counter::make(*unbox(s.make_pool().to), queue));
  unbox(ada.on().begin()); // so that the moment of a look lasts
  for (const auto scope : counter.scopes())
    unbox(counter.count(ada.on(), scope));
  s.serve(queue, ack());
  INBOX_UNTIL(s, s.seen.size() > 0);
  unbox(ada.on().commit());
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK(std::ranges::is_sorted(s.seen.ids()));
}

CONFORMANCE("C-111", "the monitor and the page stay within the connection limit") {
  stand s{where, {.created_at = true}};
  s.add({.due_in = 1h});
  s.create("outbox", {.created_at = true});
  const outbox records{s.make_pool(),
                       {.when = processed::when_sent, .connections = 1}};
  outbox{records}.track("others", s.queue({}, "others", "outbox").description);
  auto limited = s.make_pool();
  limited.size = 3;
  limited.connection_limit = 5; // with the outbox's and the one for the locks
  auto& served = s.make_service(limited);
  served.use(records).serve(s.queue({.most_at_once = 1}),
                            s.seen.answering(ack()));
  const auto seen = unbox(
    monitor::open(served, {.port = 0, .counts_after = 0s}));
  const auto page = unbox(ui::open(served, {.port = 0}));
  unbox(served.start());
  const std::function<expected<void>(int)> hold = [&](int count) {
    return count == 0 ? expected<void>{}
                      : served.with_session(
                        [&](connection&) { return hold(count - 1); });
  };
  unbox(hold(s.is_sqlite() ? 2 : 3)); // opens the whole pool
  for (const char* line :
       {"state=\"delayed\"} 1\n", "waiting_records{outbox=\"others\"} 0\n"})
    INBOX_UNTIL(s, get(seen, "/metrics").text.find(line) != std::string::npos);
  httplib::Client browser{page.url().substr(0, page.url().find("/#token="))};
  INBOX_UNTIL(s, browser.Get("/api/queues")->body.find("\"delayed\":1")
                   != std::string::npos);
  CAF_CHECK_EQUAL(browser.Get("/api/rows?queue=emails&state=delayed")->status,
                  200);
  if (!s.is_sqlite()) // a file has no server to ask
    CAF_CHECK_EQUAL(server_connections(s), 5);
}

CONFORMANCE("N-1", "a service is not ready while claims fail") {
  stand s{where};
  const auto& served = s.serve(s.queue({.poll_interval = 50ms}), ack());
  const auto seen = unbox(monitor::open(served, {.port = 0}));
  CAF_CHECK_EQUAL(get(seen, "/health/ready").status, 200);
  s.db().run("ALTER TABLE jobs RENAME TO gone");
  INBOX_UNTIL(s, get(seen, "/health/ready").status == 503);
  CAF_CHECK_EQUAL(get(seen, "/health/live").status, 200);
  s.db().run("ALTER TABLE gone RENAME TO jobs");
  INBOX_UNTIL(s, get(seen, "/health/ready").status == 200);
}

CAF_TEST(idle clients hold no thread of the server) {
  stand s{cell::sqlite_lease};
  const auto seen = unbox(monitor::open(s.make_service(), {.port = 0}));
  std::list<raw_client> silent;
  for (int i = 0; i < 40; ++i)
    silent.emplace_back(seen.port());
  CAF_CHECK_EQUAL(get(seen, "/health/live").status, 200);
  // Had they been given threads, they would have had to time out for that.
  for (const auto& client : silent) {
    const auto response = client.exchange("GET /metrics HTTP/1.1\r\n\r\n");
    CAF_REQUIRE(response.starts_with("HTTP/1.1 200"));
    CAF_REQUIRE(response.find("Connection: close") != std::string::npos);
  }
}

CAF_TEST(a body that may exceed the limit is refused before it is sent) {
  stand s{cell::sqlite_lease};
  const auto seen = unbox(monitor::open(s.make_service(), {.port = 0}));
  const auto page = unbox(ui::open(s.make_pool(), {s.queue()}, {.port = 0}));
  const auto page_port = static_cast<std::uint16_t>(
    std::stoi(page.url().substr(page.url().rfind(':') + 1)));
  const auto status = [](std::uint16_t port, const std::string& headers) {
    return raw_client{port}
      .exchange("POST /api/redrive HTTP/1.1\r\n" + headers + "\r\n")
      .substr(9, 3);
  };
  for (const auto port : {seen.port(), page_port}) {
    CAF_CHECK_EQUAL(status(port, ""), "411");
    CAF_CHECK_EQUAL(
      status(port, "Content-Length: 0\r\nTransfer-Encoding: chunked\r\n"),
      "411");
    CAF_CHECK_EQUAL(
      status(port, "Content-Length: 9\r\nContent-Encoding: gzip\r\n"), "415");
    CAF_CHECK_EQUAL(status(port, "Content-Length: 65537\r\n"), "413");
    CAF_CHECK_EQUAL(status(port, "Content-Length: -1\r\n"), "413");
  }
  CAF_CHECK_EQUAL(status(seen.port(), "Content-Length: 1\r\n"), "413");
}
