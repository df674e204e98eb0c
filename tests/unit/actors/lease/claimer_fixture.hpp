#pragma once

// A claimer whose claims the test answers. Included after
// "inbox/test/actors.hpp".

#include "inbox/actors/queue/claimer.hpp"

namespace inbox::test {

/// A carrier that keeps the claims it is asked to make.
struct carrier_log {
  std::vector<actors::want> wants;
  int drains = 0;
};

struct claimer_fixture : actor_fixture {
  void start(claim_loop::settings loop, bool marks = false) {
    carrier = keep(sys.spawn(
      [](actors::claim_carrier::pointer,
         carrier_log* to) -> actors::claim_carrier::behavior_type {
        return {[to](const actors::want& w) { to->wants.push_back(w); },
                [to](actors::drain) { ++to->drains; }};
      },
      &heard));
    claims = keep(actors::spawn_claimer(
      sys,
      {"emails", loop, marks, second_look, false, log.sink(), counters, watch},
      carrier));
  }

  /// Answers the oldest claim that was asked for.
  void answer(std::uint32_t rows, std::optional<time_point> first_due = {}) {
    const auto w = take();
    send(claims, actors::claimed{w.order, w.order.limit, rows, first_due});
  }

  void fail() {
    const auto w = take();
    send(claims,
         actors::claim_failed{w.order, {errc::busy, "the table is locked"}});
  }

  actors::want take() {
    CAF_REQUIRE(!heard.wants.empty());
    auto w = heard.wants.front();
    heard.wants.erase(heard.wants.begin());
    return w;
  }

  duration second_look{};
  std::shared_ptr<actors::queue_counters> counters
    = std::make_shared<actors::queue_counters>();
  std::shared_ptr<actors::queue_watch> watch
    = std::make_shared<actors::queue_watch>();
  carrier_log heard;
  actors::claim_carrier carrier;
  actors::claimer claims;
};

} // namespace inbox::test
