#define CAF_SUITE claim_restraint
#include "inbox/test/unit.hpp"

#include "inbox/decisions/claim_restraint.hpp"

using namespace inbox;

namespace {

constexpr instant start{1h};

} // namespace

CAF_TEST(jobs with one attempt or a deadline are never claimed ahead) {
  CAF_CHECK(!claim_restraint{{}}.applies());
  for (const auto& settings : {subscription_settings{.max_attempts = 1},
                               subscription_settings{.expires_after = 1h}}) {
    claim_restraint restraint{settings};
    restraint.on_calls_ended(100, start);
    CAF_CHECK(restraint.applies());
  }
}

CAF_TEST(an urgent job restrains claims until it and some more have ended) {
  claim_restraint restraint{{}};
  restraint.on_urgent_job(4);
  restraint.on_calls_ended(19, start);
  CAF_CHECK(restraint.applies());
  restraint.on_calls_ended(1, start);
  CAF_CHECK(!restraint.applies());
}

CAF_TEST(a stall restrains claims until a call ends) {
  claim_restraint restraint{{}};
  restraint.on_progress(start);
  CAF_CHECK(restraint.next_check() == start + 1s);
  restraint.on_stall(start + 1s);
  restraint.on_progress(start + 2s);
  CAF_CHECK(restraint.applies());
  restraint.on_calls_ended(1, start + 5s);
  CAF_CHECK(!restraint.applies());
  CAF_CHECK(restraint.next_check() == start + 6s);
}
