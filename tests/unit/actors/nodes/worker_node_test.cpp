#define CAF_SUITE worker_node_start
#include "inbox/test/unit.hpp"

#include <latch>
#include <thread>

#include "inbox/actors/node_port.hpp"
#include "inbox/actors/worker_node.hpp"

using namespace inbox;
using namespace inbox::test;

// SIGTERM does that while `run` starts the node.
CAF_TEST(another thread can drain a node while it starts) {
  const auto port = unbox(node_port::open({}));
  const std::vector services(20, "127.0.0.1:" + std::to_string(port.port()));
  for (int round = 0; round < 20; ++round) {
    worker_node node{{.services = services, .log = [](const log_entry&) {}}};
    node.serve("mails", [](std::string_view) { return ack(); });
    std::latch running{1};
    const std::jthread other{[&](const std::stop_token& done) {
      running.count_down();
      while (!done.stop_requested())
        node.drain();
    }};
    running.wait();
    CAF_CHECK(node.start().has_value());
  }
}
