#define CAF_SUITE claim_credit
#include "inbox/test/dsl.hpp"

#include "inbox/actors/lease/claim_credit.hpp"
#include "inbox/decisions/claim_loop.hpp"

using inbox::actors::claim_credit;

CAF_TEST(rows beyond full claims wait until they fill another) {
  claim_credit credit{4, 100};
  for (int n = 0; n < 5; ++n) // quick handlers: the target doubles up to 100
    credit.on_finished(200, inbox::instant{});
  CAF_CHECK_EQUAL(credit.give(70, 200), 200u);
  CAF_CHECK_EQUAL(credit.give(70, 200), 0u);
  CAF_CHECK_EQUAL(credit.give(0, 200), 100u);
}

CAF_TEST(a free worker does not wait for a full claim) {
  claim_credit credit{4, 100};
  CAF_CHECK_EQUAL(credit.give(3, 0), 1u);
}

CAF_TEST(nothing is claimed while there is no worker) {
  claim_credit credit{4, 100};
  credit.fit(0);
  CAF_CHECK_EQUAL(credit.give(0, 0), 0u);
}

CAF_TEST(B01 a claim that brought too many rows is followed by another) {
  claim_credit credit{1, 1};
  inbox::claim_loop claimer{{}};
  claimer.on_credit(credit.give(0, 0));
  CAF_REQUIRE(claimer.next() == inbox::claim_loop::step::claim);
  claimer.on_claimed(claimer.order(), 1, 3);
  credit.on_arrived(3);
  for (const std::size_t in_hand : {3, 2, 1, 0})
    claimer.on_credit(credit.give(in_hand, 0));
  CAF_REQUIRE(claimer.next() == inbox::claim_loop::step::claim);
  CAF_CHECK_EQUAL(claimer.order().limit, 1u);
}
