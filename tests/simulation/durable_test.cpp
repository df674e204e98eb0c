#define CAF_SUITE simulation_durable
#include "inbox/durable.hpp"
#include "seed_range.hpp"
#include "workflow_world.hpp"

using namespace inbox;
using namespace inbox::simulation;

namespace {

const job_queue<std::string> tickets{"tickets"};

struct draw_ticket {
  static constexpr std::string_view message_name = "draw";
  std::string request;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(draw_ticket, request)
};

struct dispenser {
  int drawn = 0;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(dispenser, drawn)

  int on(const draw_ticket& message, effects& out) {
    out.enqueue(tickets, out.key() + ":" + message.request);
    return ++drawn;
  }
};

const durable<dispenser, draw_ticket> dispensers{"parents"};
constexpr std::uint32_t requests_each = 25;

/// Request N of an actor has the key N. Earlier ones are repeated at random.
void play_requests(workflow_world& world) {
  std::array<std::uint32_t, 2> sent{};
  for (int turn = 0; turn < 30'000; ++turn) {
    const auto to = world.dice.below(2);
    auto& count = sent.at(to);
    if (count < requests_each && world.dice.comes(10)) {
      const auto key = std::to_string(count > 0 && world.dice.comes(40)
                                        ? 1 + world.dice.below(count)
                                        : ++count);
      auto request = unbox(
        dispensers.to_message(std::to_string(to), draw_ticket{key}));
      request.message_key = key;
      world.send(request);
    }
    world.turn(turn < 1000);
    if (turn % 50 == 0 && std::ranges::count(sent, requests_each) == 2
        && world.file.count("SELECT count(*) FROM inbox_messages") == 0)
      return;
  }
  CAF_FAIL("a request was not handled");
}

} // namespace

CAF_TEST(state and reply and effects commit together and once) {
  const durable<dispenser, draw_ticket> patient{"parents",
                                                {.max_attempts = 900}};
  for (const auto seed : seeds_to_run(15)) {
    CAF_MESSAGE("INBOX_TEST_SEED=" << seed);
    workflow_world world{seed, patient.to_handler()};
    world.channel->on_replies([&](const auto& replies) {
      for (const auto& [to, json] : replies) // on another connection
        if (world.file.count(
              "SELECT count(*) FROM inbox_replies WHERE actor_key = '"
              + to.actor_key + "' AND reply = '" + to.request_key + "'")
              != 1
            || json != to.request_key)
          CAF_FAIL("a reply is wrong, or has left before its commit");
    });
    play_requests(world);
    for (const auto* query :
         {"SELECT count(*) FROM inbox_replies WHERE reply = request_key",
          "SELECT count(*) FROM inbox_jobs WHERE queue = 'tickets'",
          "SELECT count(DISTINCT payload) FROM inbox_jobs WHERE queue = "
          "'tickets'",
          "SELECT sum(json_extract(payload, '$.drawn')) FROM inbox_jobs WHERE "
          "queue = 'parents'"})
      CAF_REQUIRE_EQUAL(world.file.count(query),
                        std::int64_t{2} * requests_each);
  }
}
