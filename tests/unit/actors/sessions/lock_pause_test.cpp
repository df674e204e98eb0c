#define CAF_SUITE lock_pause
#include "inbox/test/unit.hpp"

#include "inbox/actors/sessions/lock_pause.hpp"

using namespace inbox;
using actors::lock_pause;

namespace {

constexpr instant first_claim = instant{} + 1h;

} // namespace

CAF_TEST(a lock that no lease can have missed causes no pause) {
  lock_pause pause{30s};
  pause.on_claim(first_claim, first_claim);
  pause.on_locked();
  pause.on_free(first_claim + 9s);
  CAF_CHECK(!pause.is_locked());
  CAF_CHECK(!pause.is_paused(first_claim + 9s));
}

CAF_TEST(claims pause once after a longer lock) {
  lock_pause pause{3s};
  pause.on_locked();
  pause.on_free(first_claim);
  CAF_CHECK(pause.is_paused(first_claim + 800ms));
  CAF_CHECK(!pause.is_paused(first_claim + 1s));
  pause.on_locked();
  pause.on_free(first_claim + 2s);
  CAF_CHECK(!pause.is_paused(first_claim + 2s));
}

CAF_TEST(a claim that has waited for long counts as a lock) {
  lock_pause pause{30s};
  pause.on_claim(first_claim, first_claim + 1s);
  pause.on_free(first_claim + 1min);
  CAF_CHECK(!pause.is_paused(first_claim + 1min));
  pause.on_claim(first_claim + 1min, first_claim + 70s);
  CAF_CHECK(pause.is_paused(first_claim + 71s));
}
