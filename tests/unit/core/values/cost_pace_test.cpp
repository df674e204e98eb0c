#define CAF_SUITE cost_pace
#include "inbox/test/unit.hpp"

#include "inbox/values/cost_pace.hpp"

using namespace inbox;

namespace {

using millis = std::vector<std::int64_t>;

millis pauses_after(const millis& costs) {
  cost_pace pace{100, 5s};
  millis pauses;
  for (const auto cost : costs) {
    pace.on_run(cost * 1ms, {});
    pauses.push_back(pace.pause() / 1ms);
  }
  return pauses;
}

} // namespace

CAF_TEST(a run is due after a multiple of the last cost) {
  const instant now{1h};
  cost_pace pace{100};
  CAF_CHECK(pace.is_due(now));
  pace.on_run(2ms, now);
  CAF_CHECK(!pace.is_due(now + 199ms));
  CAF_CHECK(pace.is_due(now + 200ms));
}

CAF_TEST(one slow run does not count) {
  CAF_CHECK_EQUAL(pauses_after({1, 30'000, 1}), (millis{100, 100, 100}));
}

CAF_TEST(the pause doubles up to its cap and one quick run resets it) {
  CAF_CHECK_EQUAL(pauses_after({900, 900, 900, 900, 900, 1}),
                  (millis{500, 1000, 2000, 4000, 5000, 100}));
}
