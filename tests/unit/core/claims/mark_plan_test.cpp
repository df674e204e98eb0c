#define CAF_SUITE mark_plan
#include "inbox/test/dsl.hpp"

#include "inbox/claims/mark_plan.hpp"

using namespace inbox;
using claims::mark_plan;

namespace {

constexpr time_point noon{std::chrono::hours{12}};

struct surveys {
  /// A survey of one priority, 100 ms after the last.
  /// @returns where it began.
  claim_position run(std::optional<claim_position> first = {},
                     instant::duration cost = 100ms,
                     std::int64_t floor = lowest_id) {
    pass(100ms);
    const auto from = plan.begin(jobs, now, floor).front().position;
    has_moved_back = plan.end({&first, 1}, clock, cost, now);
    return from;
  }

  void pass(duration time) {
    now += time;
    clock += time;
  }

  [[nodiscard]] claim_position mark() const {
    return plan.marks().front().position;
  }

  mark_plan plan;
  instant now{std::chrono::hours{1}};
  time_point clock = noon;
  std::uint64_t jobs = 1000;
  bool has_moved_back = false;
};

} // namespace

CAF_TEST_FIXTURE_SCOPE(mark_plan_tests, surveys)

CAF_TEST(a mark is the first waiting job and stays behind the present) {
  const claim_position waiting{.due = noon - 1h, .id = 7};
  run(waiting);
  CAF_CHECK(mark() == waiting);
  run(claim_position{.due = noon + 1h, .id = 8});
  CAF_CHECK(mark().due == clock - 100ms);
  CAF_CHECK(!has_moved_back);
  run(waiting);
  CAF_CHECK(has_moved_back);
}

CAF_TEST(sweeps wait for a hundred times their cost) {
  CAF_CHECK(!run().due);
  const auto recent = *mark().due - 10s;
  CAF_CHECK(run({}, 10ms).due == recent);
  const auto last = mark();
  CAF_CHECK(run() == last);
  pass(1s);
  CAF_CHECK(run().due < clock - 10s);
  pass(9s);
  CAF_CHECK(!run().due);
}

CAF_TEST(the slowest sweep is repeated after a minute) {
  for (int sweeps = 0; sweeps < 8; ++sweeps) {
    pass(1min);
    run({}, 20s);
  }
  pass(59s);
  CAF_CHECK(run().due);
  pass(1s);
  CAF_CHECK(!run().due);
}

CAF_TEST(a floor that falls is followed by a whole sweep) {
  run({}, 100ms, 50);
  CAF_CHECK(run({}, 100ms, 60).due);
  CAF_CHECK(!run({}, 100ms, 40).due);
}

CAF_TEST(a timeout outside a sweep postpones no sweep) {
  run({}, 0ms);
  for (int i = 0; i < 2; ++i)
    plan.on_timeout(30s, now);
  CAF_CHECK(!run().due);
}

CAF_TEST(surveys stop when the queue is quiet and a sweep is cheap) {
  for (const auto cost : {0ms, 100ms}) {
    jobs = 1000;
    run({}, cost);
    CAF_CHECK(!plan.may_stop(now));
    jobs = 0;
    pass(1min);
    run({}, cost);
    CAF_CHECK_EQUAL(plan.may_stop(now), cost == 0ms);
    plan.stop();
    CAF_CHECK(!mark().due);
  }
}

CAF_TEST(marks are sorted and limited in number) {
  plan.add_priorities({-3, 5});
  plan.add_priorities({1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11});
  CAF_CHECK_EQUAL(plan.marks().size(), claim_start::max_marks);
  CAF_CHECK(std::ranges::is_sorted(plan.marks(), {}, &priority_mark::priority));
}

CAF_TEST_FIXTURE_SCOPE_END()
