// What the settler's tests show under a clock is not repeated here.
#define CAF_SUITE settlement_batch
#include "inbox/test/unit.hpp"

#include "inbox/decisions/settlement_batch.hpp"

using namespace inbox;

namespace {

settlement ack_of(delivery_number d) {
  return {event::ack, d, 7, {}, {}};
}

} // namespace

CAF_TEST(what has gathered leaves in order) {
  settlement_batch batch;
  for (delivery_number d = 2; d < 6; ++d)
    batch.ends.push_back(ack_of(d));
  CAF_CHECK(batch.take(3).settlements
            == (std::vector{ack_of(2), ack_of(3), ack_of(4)}));
  CAF_CHECK(batch.take(3).settlements == std::vector{ack_of(5)});
  CAF_CHECK(!batch.has_settlements());
}

CAF_TEST(a claim joins the settlements or leaves alone) {
  settlement_batch batch;
  batch.claims.push_back({1, 5});
  const auto alone = batch.take(10);
  CAF_CHECK(alone.settlements.empty());
  CAF_CHECK(alone.claim == (claim_order{1, 5}));
  batch.ends.push_back(ack_of(1));
  batch.claims.push_back({2, 5});
  batch.claims.push_back({3, 5});
  const auto joined = batch.take(10);
  CAF_CHECK_EQUAL(joined.settlements.size(), 1u);
  CAF_CHECK_EQUAL(joined.claim->number, 2u);
  CAF_CHECK(batch.take(10).claim->number == 3u);
}
