// duration::max() means "no limit", and must not overflow into "at once".
#define CAF_SUITE longest_durations
#include "inbox/test/unit.hpp"

#include "node_yard.hpp"
#include "operators.hpp"
#include "recorded.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

constexpr auto longest = duration::max();

/// Runs a job whose lease has to be extended twice.
void check_that_a_slow_job_runs_once(yard& y, worker_node_settings node) {
  door gate;
  const auto id = y.s.add();
  y.serve({.poll_interval = 50ms, .lease = 1s});
  y.join(y.s.seen.answering(after(gate, ack())), std::move(node));
  INBOX_UNTIL(y.s, y.s.seen.size() > 0);
  const auto begun = host_now();
  INBOX_UNTIL(y.s,
              y.s.seen.size() > 1 || y.s.find(id)->locked_until > begun + 3s);
  gate.open();
  INBOX_UNTIL(y.s, y.s.count() == 0);
  CAF_CHECK_EQUAL(y.s.seen.size(), 1U);
}

} // namespace

CAF_TEST(the longest drain of a node lets its handlers finish) {
  yard y;
  door gate;
  const auto id = y.s.add();
  y.serve({.poll_interval = 50ms, .lease = 1s});
  auto& leaving = y.join(y.s.seen.answering(after(gate, ack())),
                         {.drain_timeout = longest});
  INBOX_UNTIL(y.s, y.s.seen.size() == 1);
  leaving.drain();
  const auto begun = host_now();
  INBOX_UNTIL(y.s,
              y.s.seen.ended() == 1 || y.s.find(id)->locked_until > begun + 2s);
  CAF_CHECK_EQUAL(y.s.seen.ended(), 0U);
  gate.open();
  INBOX_UNTIL(y.s, y.s.count() == 0);
}

CAF_TEST(a node with the longest lost_after keeps its service) {
  yard y;
  check_that_a_slow_job_runs_once(y, {.lost_after = longest});
}

CAF_TEST(a port with the longest lost_after keeps its node) {
  yard y{{.lost_after = longest}};
  check_that_a_slow_job_runs_once(y, {});
}

CAF_TEST(a service with the longest control_interval does not poll for pauses) {
  stand s{cell::sqlite_lease};
  s.how_served.control_interval = longest;
  const auto queue = s.queue({.poll_interval = 50ms});
  s.serve(queue, ack());
  CAF_CHECK(operator_beside{s}.pause(queue));
  for (int job = 0; job < 5; ++job) {
    s.add();
    INBOX_UNTIL(s, s.count() == 0);
  }
}

CAF_TEST(the longest republish_at_most sends every record at the start) {
  recorded s{cell::sqlite_lease};
  for (int record = 0; record < 300; ++record)
    s.leave("a");
  auto& shop = s.make_service();
  shop.use(s.make_outbox(
    {.when = processed::when_sent, .republish_at_most = longest}));
  std::atomic<int> sent{0};
  shop.route("orders", [&sent](const outgoing&) {
    ++sent;
    return expected<void>{};
  });
  unbox(shop.start());
  CAF_CHECK_EQUAL(sent.load(), 300);
  unbox(shop.stop());
}

CAF_TEST(the longest resend_after sends an unprocessed record once) {
  recorded s{cell::sqlite_lease, true, true};
  s.leave("a");
  auto& shop = s.make_service();
  shop.use(s.make_outbox({.resend_after = longest}));
  std::atomic<int> sent{0};
  shop.route("orders", [&sent](const outgoing&) {
    ++sent;
    return expected<void>{};
  });
  shop.serve(s.queue({.poll_interval = 50ms}),
             adapt([](std::string_view) { return ack(); }));
  unbox(shop.start());
  for (int job = 0; job < 5; ++job) {
    s.add();
    INBOX_UNTIL(s, s.count() == 0);
  }
  unbox(shop.stop());
  CAF_CHECK_EQUAL(sent.load(), 1);
}
