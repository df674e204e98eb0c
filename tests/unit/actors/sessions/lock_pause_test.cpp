#define CAF_SUITE lock_pause
#include "inbox/test/unit.hpp"

#include "inbox/actors/sessions/lock_pause.hpp"

using namespace inbox;
using actors::lock_pause;

namespace {

constexpr instant first_write = instant{} + 1h;

} // namespace

CAF_TEST(a lock that no lease can have missed causes no pause) {
  lock_pause pause{30s};
  pause.on_write(first_write, first_write, false);
  pause.on_locked();
  pause.on_free(first_write + 9s);
  CAF_CHECK(!pause.is_locked());
  CAF_CHECK(!pause.is_paused(first_write + 9s));
}

CAF_TEST(claims pause once after a longer lock) {
  lock_pause pause{3s};
  pause.on_locked();
  pause.on_free(first_write);
  CAF_CHECK(pause.is_paused(first_write + 800ms));
  CAF_CHECK(!pause.is_paused(first_write + 1s));
  pause.on_locked();
  pause.on_free(first_write + 2s);
  CAF_CHECK(!pause.is_paused(first_write + 2s));
}

CAF_TEST(a write that has waited for long counts as a lock) {
  lock_pause pause{30s};
  pause.on_write(first_write, first_write + 1s, false);
  pause.on_free(first_write + 1min);
  CAF_CHECK(!pause.is_paused(first_write + 1min));
  pause.on_write(first_write + 1min, first_write + 70s, false);
  CAF_CHECK(pause.is_paused(first_write + 71s));
}

CAF_TEST(leases that ended while the queue did not write are spared once) {
  lock_pause pause{30s};
  pause.on_write(first_write, first_write, false);
  CAF_CHECK(pause.lease_grace(first_write) == 0s);
  pause.on_write(first_write + 9s, first_write + 9s, false);
  CAF_CHECK(pause.lease_grace(first_write + 9s) == 0s);
  const auto woken = first_write + 1min;
  pause.on_write(woken, woken, false);
  pause.on_write(woken + 1s, woken + 1s, false);
  CAF_CHECK(!pause.is_paused(woken + 1s));
  CAF_CHECK(pause.lease_grace(woken + 1s) == 42s);
  CAF_CHECK(pause.lease_grace(woken + 2s) == 0s);
}

CAF_TEST(a queue that polls rarely takes a lease at the poll after its end) {
  lock_pause pause{30s};
  for (const auto poll : {0min, 1min, 2min})
    pause.on_write(first_write + poll, first_write + poll, false);
  CAF_CHECK(pause.lease_grace(first_write + 2min) == 50s);
}
