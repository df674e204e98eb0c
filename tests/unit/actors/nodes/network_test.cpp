#define CAF_SUITE node_network
#include "inbox/test/unit.hpp"

#include <atomic>
#include <thread>

#include <caf/scoped_actor.hpp>

#include "inbox/actors/node_port.hpp"
#include "inbox/actors/nodes/network.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

/// Connects as a node does, and waits for the answer to its greeting.
bool is_greeted(std::uint16_t port) {
  actors::network node{std::nullopt};
  const auto gate = node.find("127.0.0.1", port, 1h);
  if (!gate)
    return false;
  bool is_answered = false;
  const caf::scoped_actor self{node.system()};
  actors::ask(self.ptr(), *gate, 60min, actors::greeting{"nonce"})
    .receive([&](const actors::challenge&) { is_answered = true; },
             [](const caf::error&) {});
  return is_answered;
}

} // namespace

// CAF tells at most 256 actor systems of one process apart.
CAF_TEST(nodes are answered while others connect and disconnect) {
  const auto port = unbox(node_port::open({.log = [](const log_entry&) {}}));
  std::atomic<int> answered{0};
  std::vector<std::jthread> nodes(8);
  for (auto& thread : nodes)
    thread = std::jthread{[&] {
      for (int round = 0; round < 30; ++round)
        answered += is_greeted(port.port()) ? 1 : 0;
    }};
  nodes.clear();
  CAF_CHECK_EQUAL(answered.load(), 240);
}
