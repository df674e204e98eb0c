#define CAF_SUITE pending_timers
#include "inbox/test/unit.hpp"

#include "inbox/actors/runtime/pending_timers.hpp"

using namespace inbox;

CAF_TEST(a timer is set only if none fires in time) {
  actors::pending_timers timers;
  CAF_CHECK(!timers.add(instant::max()));
  CAF_CHECK(timers.add(instant{5s}));
  CAF_CHECK(!timers.add(instant{5s}));
  CAF_CHECK(!timers.add(instant{6s}));
  CAF_CHECK(timers.add(instant{4s}));
}

CAF_TEST(a later timer still counts after an earlier one has fired) {
  actors::pending_timers timers;
  CAF_CHECK(timers.add(instant{5s}));
  CAF_CHECK(timers.add(instant{1s}));
  timers.on_fired();
  CAF_CHECK(!timers.add(instant{5s}));
  timers.on_fired();
  CAF_CHECK(timers.add(instant{6s}));
}
