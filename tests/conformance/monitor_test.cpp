// Figures and health as a client over HTTP sees them.
#define CAF_SUITE monitor
#include "operators.hpp"

#include <httplib.h>

#include "inbox/actors/outbox.hpp"
#include "inbox/monitor/looks/queue_look.hpp"
#include "inbox/monitor/looks/shown_queue.hpp"
#include "inbox/monitor/monitor.hpp"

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

} // namespace

CAF_TEST(a service is ready from its start to its drain) {
  stand s{cell::sqlite_lease};
  auto& served = s.make_service();
  served.serve(s.queue({.poll_interval = 20ms}), s.seen.answering(ack()));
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
  const actors::shown_queue shown{queue, unbox(ada.speaks().look(queue))};
  unbox(ada.on().begin()); // so that the moment of a look lasts
  for (const auto& [what, take] : actors::queue_look::questions(shown.by))
    unbox(execute(ada.on(), *what, queue));
  s.serve(queue, ack());
  INBOX_UNTIL(s, s.seen.size() > 0);
  unbox(ada.on().commit());
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK(std::ranges::is_sorted(s.seen.ids()));
}
