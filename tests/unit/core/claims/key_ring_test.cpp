#define CAF_SUITE key_ring
#include "inbox/test/unit.hpp"

#include <span>
#include <string>

#include "inbox/claims/key_ring.hpp"

using namespace inbox;
using claims::key_ring;

namespace {

std::string shares(std::span<const key_turn> turns) {
  std::string text;
  for (const auto& turn : turns)
    text += id_text(turn.key) + std::to_string(turn.jobs);
  return text;
}

key_ring ring_of_abc() {
  key_ring ring{true, false};
  for (const auto* key : {"a", "b", "c"})
    ring.on_found(key, turn_position{.id = 10});
  return ring;
}

} // namespace

CAF_TEST(claims go round the keys and share their jobs evenly) {
  auto ring = ring_of_abc();
  CAF_CHECK_EQUAL(shares(ring.next_turns(2)), "a1b1");
  CAF_CHECK_EQUAL(shares(ring.next_turns(100)), "c34a33b33");
  ring.on_refused({.key = "c"});
  CAF_CHECK_EQUAL(shares(ring.next_turns(10)), "a5b5");
  ring.on_room({.key = "c", .jobs = 1});
  CAF_CHECK_EQUAL(shares(ring.next_turns(9)), "a3b3c1");
}

CAF_TEST(a key leaves when it runs out unless an earlier job was found) {
  auto ring = ring_of_abc();
  const auto turns = ring.next_turns(6);
  ring.on_found("c", turn_position{.id = 3});
  const std::vector<claims::key_jobs> taken{
    {.key = "a", .jobs = {{.id = 10}, {.id = 12}}},
    {.key = "b", .jobs = {{.id = 11}}}};
  ring.on_claimed(turns, taken);
  const auto next = ring.next_turns(2);
  CAF_REQUIRE_EQUAL(shares(next), "a1c1");
  CAF_CHECK(next[0].from == turn_position{.id = 12});
  CAF_CHECK(next[1].from == turn_position{.id = 3});
}

CAF_TEST(a full ring makes room for further keys) {
  key_ring ring{true, false};
  for (std::int64_t key = 0; !ring.is_full(); ++key)
    ring.on_found(key, {});
  const auto turns = ring.next_turns(2);
  const claims::key_jobs taken{.key = turns.at(0).key, .jobs = {{.id = 1}}};
  ring.on_claimed({turns.data(), 1}, {&taken, 1});
  CAF_CHECK(!ring.is_full());
}
