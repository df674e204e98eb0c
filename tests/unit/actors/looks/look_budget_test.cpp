#define CAF_SUITE ui_look_budget
#include "inbox/test/unit.hpp"

#include "inbox/monitor/looks/look_budget.hpp"

using namespace inbox;

namespace {

/// What became of looks that take so long each, within some hours.
struct watched {
  std::vector<int> looks;
  double share = 0; ///< of the time that they took
};

watched watch(const std::vector<duration>& each) {
  actors::look_budget budget{each.size()};
  watched seen{std::vector<int>(each.size())};
  const instant begin{};
  auto now = begin;
  duration busy{};
  while (now < begin + 10h) {
    const auto which = budget.next();
    now = std::max(now, budget.due(which));
    const auto ended = now + each[which];
    budget.end(which, now, ended);
    now = ended;
    busy += each[which];
    ++seen.looks[which];
  }
  seen.share = std::chrono::duration<double>(busy).count() / 36'000;
  return seen;
}

} // namespace

CAF_TEST(quick looks come every two seconds) {
  const auto seen = watch({1ms, 1ms});
  CAF_CHECK_GREATER_OR_EQUAL(seen.looks[0], 17'900);
  CAF_CHECK_LESS_OR_EQUAL(seen.looks[0], 18'001);
}

CAF_TEST(looks take a hundredth of the time however long each is) {
  for (const auto& each : {std::vector<duration>{700ms},
                           {700ms, 2ms, 2ms, 2ms},
                           {5s, 900ms, 80ms, 1ms},
                           std::vector<duration>(200, 30ms)}) {
    const auto seen = watch(each);
    CAF_CHECK_LESS(seen.share, 0.013); // the first pauses are short
    CAF_CHECK_GREATER(*std::ranges::min_element(seen.looks), 1);
  }
}

CAF_TEST(a slow look does not keep the quick ones back) {
  const auto seen = watch({1s, 2ms, 2ms});
  CAF_CHECK_GREATER(seen.looks[1], 10 * seen.looks[0]);
}

CAF_TEST(a look that failed is tried again soon) {
  actors::look_budget budget{1};
  const instant begin{1h};
  budget.fail(0, begin, begin + 1ms);
  CAF_CHECK(budget.due(0) == begin + 1ms + 2s);
}

CAF_TEST(a look that always fails after long waits longer each time) {
  actors::look_budget budget{1};
  const instant begin{1h};
  budget.fail(0, begin, begin + 30s);
  CAF_CHECK(budget.due(0) == begin + 32s);
  for (int i = 0; i < 20; ++i)
    budget.fail(0, begin, begin + 30s);
  CAF_CHECK(budget.due(0) == begin + 30s + 15min);
}

CAF_TEST(a wait for a lock delays no count) {
  actors::look_budget budget{2};
  const instant begin{1h};
  for (int i = 0; i < 2; ++i) {
    budget.end(0, begin - 20s, begin);
    budget.end(1, begin - 1ms, begin);
    CAF_CHECK(budget.due(0) == begin + 2s);
    CAF_CHECK(budget.due(1) == begin + 2s);
  }
}

CAF_TEST(a look that is refused for good comes once a minute) {
  actors::look_budget budget{1};
  const instant begin{1h};
  for (int i = 0; i < 10; ++i)
    budget.fail(0, begin, begin);
  CAF_CHECK(budget.due(0) == begin + 1min);
  budget.end(0, begin, begin);
  budget.fail(0, begin, begin);
  CAF_CHECK(budget.due(0) == begin + 2s);
}
