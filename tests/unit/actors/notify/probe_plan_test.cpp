#define CAF_SUITE probe_plan
#include "inbox/test/unit.hpp"

#include "inbox/actors/notify/probe_plan.hpp"

using namespace inbox;
using namespace inbox::actors;

namespace {

/// Runs a plan under virtual time, for queues that are idle.
struct table {
  enum class reply : std::uint8_t { answer, fail, skip, hang };

  explicit table(duration interval = 1s, bool is_adaptive = true,
                 std::size_t queues = 1) {
    for (std::size_t at = 0; at < queues; ++at) {
      plan.add(interval, is_adaptive);
      plan.update(at, true, {});
    }
  }

  void step() {
    const auto next = plan.next(now);
    wakes += std::ssize(next.wake);
    if (next.ask.empty())
      return;
    probes.push_back(now);
    if (how == reply::answer)
      wakes += std::ssize(plan.on_answer(due, cost, now += cost));
    else if (how == reply::fail)
      plan.on_failure(now);
    else if (how == reply::skip)
      plan.on_skipped();
  }

  /// Counts anew.
  void run_for(duration length) {
    const auto end = now + length;
    probes.clear();
    wakes = 0;
    while (plan.next_due() <= end) {
      now = std::max(now, plan.next_due());
      step();
    }
    now = std::max(now, end);
  }

  instant now{1h};
  probe_plan plan{now};
  reply how = reply::answer;
  duration cost{};
  probe_plan::positions due;
  std::vector<instant> probes;
  std::ptrdiff_t wakes = 0;
};

} // namespace

CAF_TEST(probes are frequent for a minute after the start and after a job) {
  table jobs{1s, true, 30};
  for (int round = 0; round < 2; ++round) {
    jobs.run_for(1min);
    CAF_CHECK_GREATER(jobs.probes.size(), 2900U);
    jobs.run_for(1h);
    CAF_CHECK_LESS_OR_EQUAL(jobs.probes.size(), 3601U);
    CAF_CHECK_EQUAL(jobs.wakes, 0);
    jobs.plan.update(7, true, jobs.now);
  }
}

CAF_TEST(an interval that is set is kept exactly) {
  table jobs{5s, false};
  jobs.plan.expect_job(jobs.now);
  jobs.due = {0};
  jobs.run_for(1min);
  CAF_CHECK_EQUAL(jobs.probes.size(), 12U);
  CAF_CHECK_EQUAL(jobs.wakes, 12);
}

CAF_TEST(a job that this process writes is looked for at once and until found) {
  table jobs;
  jobs.run_for(1h);
  const auto written = jobs.now;
  jobs.plan.expect_job(written);
  jobs.run_for(5ms);
  CAF_CHECK(jobs.probes
            == (std::vector{written + 1ms, written + 2ms, written + 4ms}));
  jobs.due = {0};
  jobs.run_for(22ms);
  CAF_CHECK(jobs.probes == std::vector{written + 8ms});
  CAF_CHECK_EQUAL(jobs.wakes, 1);
}

CAF_TEST(a stream of writes neither prevents probes nor multiplies them) {
  for (const auto how : {table::reply::answer, table::reply::skip}) {
    table jobs;
    jobs.how = how;
    std::size_t probes = 0;
    for (int write = 0; write < 2000; ++write) {
      jobs.plan.expect_job(jobs.now);
      jobs.run_for(500us);
      probes += jobs.probes.size();
    }
    CAF_CHECK_GREATER_OR_EQUAL(probes, 50U);
    CAF_CHECK_LESS_OR_EQUAL(probes, 265U);
  }
}

CAF_TEST(a job that no claim takes costs no more claims than polls would) {
  table jobs;
  jobs.due = {0};
  jobs.run_for(2s);
  jobs.run_for(30s);
  CAF_CHECK_LESS_OR_EQUAL(jobs.wakes, 40);
  jobs.run_for(1min);
  jobs.run_for(30s);
  CAF_CHECK_EQUAL(jobs.wakes, 30);
}

CAF_TEST(a busy queue is neither probed nor woken) {
  table jobs;
  jobs.plan.update(0, false, jobs.now);
  jobs.run_for(1min);
  CAF_CHECK(jobs.probes.empty());
  CAF_CHECK_EQUAL(jobs.wakes, 0);
}

CAF_TEST(queues poll while probes fail or hang or find no connection) {
  using enum table::reply;
  for (const auto how : {fail, skip, hang})
    for (const duration interval : {duration{100ms}, duration{1s}}) {
      table jobs{interval, true, 3};
      jobs.run_for(2min);
      jobs.how = how;
      jobs.run_for(200 * interval);
      CAF_CHECK_GREATER_OR_EQUAL(jobs.wakes, 3 * 195);
      CAF_CHECK_LESS_OR_EQUAL(jobs.wakes, 3 * 201);
      if (how == fail)
        CAF_CHECK_LESS(jobs.probes.size(), 15U);
    }
}

CAF_TEST(slow probes take a twentieth of the time and the queue polls) {
  for (const duration cost : {duration{4ms}, duration{200ms}}) {
    table jobs;
    jobs.cost = cost;
    jobs.run_for(10s);
    jobs.run_for(40s);
    CAF_CHECK(std::ssize(jobs.probes) * cost <= 2s + cost);
    CAF_CHECK_GREATER_OR_EQUAL(std::ssize(jobs.probes) + jobs.wakes, 39);
  }
}

CAF_TEST(a slow probe still replaces the polls of many queues) {
  table actors{100ms, true, 30};
  actors.cost = 10ms;
  actors.run_for(10s);
  CAF_CHECK_EQUAL(actors.wakes, 0);
}
