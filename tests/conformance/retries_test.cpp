// What becomes of rows that are not done: how long they wait, and how often.
#define CAF_SUITE conformance_retries
#include "inbox/test/conformance.hpp"

#include <atomic>
#include <stdexcept>

using namespace inbox;
using namespace inbox::test;

namespace {

struct bad_address : std::runtime_error {
  using runtime_error::runtime_error;
};

} // namespace

CONFORMANCE("B07", "a snoozed row waits in the table and spends no attempt") {
  stand s{where, {.last_error = true}};
  const auto id = s.add();
  const auto& served = s.serve(
    s.queue({.poll_interval = 50ms}), [&](const call&, context&) {
      return s.seen.size() == 1 ? snooze(700ms, "they are closed") : ack();
    });
  std::optional<stored> waiting;
  INBOX_UNTIL(s, s.seen.size() == 1 && (waiting = s.find(id))
                   && !waiting->locked_until && waiting->due > host_now());
  CAF_CHECK_EQUAL(waiting->attempt.value(), 1);
  CAF_CHECK(waiting->due > s.seen.all()[0].at + 700ms);
  CAF_CHECK_EQUAL(waiting->last_error.value(), "they are closed");
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.seen.size(), 2u);
  CAF_CHECK(s.seen.all()[1].at >= *waiting->due);
  CAF_CHECK_EQUAL(s.seen.all()[1].attempt, 1u);
  CAF_CHECK_EQUAL(s.figures(served).snoozed, 1u);
  CAF_CHECK_EQUAL(s.figures(served).retried, 0u);
}

CONFORMANCE("B07", "a hundred snoozes do not bring a row to its cap") {
  stand s{where};
  s.add({.attempt = 3});
  s.serve(
    s.queue({.poll_interval = 50ms, .max_attempts = 3, .dead_letter = "dead"}),
    [&](const call&, context&) {
      return s.seen.size() <= 100 ? snooze(0s) : ack();
    });
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.seen.size(), 101u);
  for (const auto& c : s.seen.all())
    CAF_CHECK_EQUAL(c.attempt, 3u);
}

CONFORMANCE("B07", "without a due time a snoozed row returns at once") {
  stand s{where, {.retry_after = false}};
  s.add();
  s.serve(s.queue({.poll_interval = 1h}), [&](const call&, context&) {
    return s.seen.size() == 1 ? snooze(1h) : ack();
  });
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.seen.size(), 2u);
  CAF_CHECK_EQUAL(s.seen.all()[1].attempt, 1u);
  CAF_CHECK(s.logged("no retry_after column", log_level::warning) == 1);
}

CAF_TEST(without due times failing jobs block no other and need no poll) {
  for (const auto where : {cell::postgres_row_lock, cell::mariadb_row_lock}) {
    stand s{where, {.retry_after = false}};
    for (int i = 0; i < 30; ++i)
      s.add();
    const auto healthy = s.add();
    std::atomic<bool> is_fixed{false};
    auto queue = s.queue({.workers = 2, .poll_interval = 1h});
    queue.settings.on_failure = retry_by(fixed{500ms});
    auto& served = s.serve(queue, [&](const call& job, context&) -> handled {
      if (job.id != healthy && !is_fixed)
        return refuse(errc::handler_failed, "broken");
      return ack();
    });
    INBOX_UNTIL(s, s.count() == 30);
    is_fixed = true;
    INBOX_UNTIL(s, s.count() == 0);
    s.stop(served);
  }
}

CAF_TEST(without due times a wait that ends during a claim needs no poll) {
  for (const auto where : {cell::postgres_row_lock, cell::mariadb_row_lock})
    for (const std::uint32_t workers : {1, 2}) {
      std::atomic<int> calls{0};
      stand s{where, {.retry_after = false}};
      s.add();
      auto queue = s.queue({.workers = workers, .poll_interval = 1h});
      // The waits grow in steps that are shorter than a round trip.
      queue.settings.on_failure = retry_by(backoff{100us, 1.04, 1s, 0});
      s.serve(queue, [&calls](const call&, context&) -> handled {
        if (++calls < 100)
          return refuse(errc::handler_failed, "broken");
        return ack();
      });
      INBOX_UNTIL(s, s.count() == 0);
    }
}

CAF_TEST(without due times a failed job is retried before the backlog ends) {
  for (const std::uint32_t workers : {1, 2}) {
    stand s{cell::postgres_row_lock, {.retry_after = false}};
    const auto failing = s.add();
    s.db().run("BEGIN");
    for (int i = 0; i < 600; ++i)
      s.add();
    s.db().run("COMMIT");
    std::atomic<bool> has_failed{false};
    auto queue = s.queue({.workers = workers, .poll_interval = 1h});
    queue.settings.on_failure = retry_by(fixed{20ms});
    s.serve(queue, [&](const call& job, context&) -> handled {
      if (job.id == failing && !has_failed.exchange(true))
        return refuse(errc::handler_failed, "broken");
      return drop();
    });
    INBOX_UNTIL(s, s.count() == 0);
    const auto ids = s.seen.ids();
    const auto after_retry = std::find(ids.rbegin(), ids.rend(), failing)
                             - ids.rbegin();
    CAF_CHECK_GREATER_OR_EQUAL(after_retry, 10);
  }
}

CONFORMANCE("E-3", "a failing row that has grown too old is given up") {
  stand s{where, {.created_at = true}};
  const auto old = s.add({.age = 2h});
  const auto fresh = s.add();
  s.serve(
    s.queue({.poll_interval = 50ms, .max_age = 1h, .dead_letter = "dead"}),
    [&](const call& c, context&) {
      return c.id == old || s.seen.of(fresh).size() == 1 ? retry() : ack();
    });
  INBOX_UNTIL(s, s.find(old)->group == "dead" && !s.find(fresh));
  CAF_CHECK_EQUAL(s.seen.of(old).size(), 1u);
  CAF_CHECK_EQUAL(s.seen.of(fresh).size(), 2u);
  CAF_CHECK(s.logged("older than max_age", log_level::warning) == 1);
}

CONFORMANCE("E-4", "what fits an exception goes before the policy for all") {
  stand s{where};
  s.add({.payload = "nowhere"});
  s.add({.payload = "busy"});
  const auto& served = s.serve(
    s.queue({.poll_interval = 50ms,
             .on_failure = retry_by(fixed{0s}),
             .on_error = {on<bad_address>(drop_it)}}),
    adapt([](std::string_view to, context& about) {
      if (to == "nowhere")
        throw bad_address{"no such street"};
      if (about.attempt() == 1)
        throw std::runtime_error{"they are busy"};
    }));
  INBOX_UNTIL(s, s.count() == 0);
  // Outcomes that are saved on different connections are counted in any order.
  INBOX_UNTIL(s, s.figures(served).acked == 1);
  INBOX_UNTIL(s, s.figures(served).dropped == 1);
  INBOX_UNTIL(s, s.figures(served).retried == 1);
  CAF_CHECK_EQUAL(s.figures(served).failed, 2u);
}
