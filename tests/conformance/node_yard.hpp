#pragma once

// Include this after defining CAF_SUITE.
#include "inbox/test/unit.hpp"

#include "inbox/actors/node_port.hpp"
#include "inbox/actors/worker_node.hpp"
#include "inbox/test/stand.hpp"

namespace inbox::test {

inline std::string at(std::uint16_t port) {
  return "127.0.0.1:" + std::to_string(port);
}

/// A service whose rows are worked on by nodes, and such nodes.
struct yard {
  explicit yard(node_port_settings how = {}, cell where = cell::sqlite_lease,
                shape has = {})
    : s{where, has} {
    how.log = s.log();
    auto opened = node_port::open(std::move(how));
    if (!opened)
      CAF_FAIL(opened.error());
    port.emplace(std::move(*opened));
  }
  ~yard() {
    for (const auto& n : nodes)
      n->stop();
  }

  service& serve(subscription_settings how = {.poll_interval = 50ms}) {
    auto& made = s.make_service().serve(s.queue(std::move(how)), *port);
    if (auto started = made.start(); !started)
      CAF_FAIL(started.error());
    return made;
  }

  worker_node& join(handler with, worker_node_settings how = {}) {
    if (how.services.empty())
      how.services = {at(port->port())};
    how.log = s.log();
    auto& made = *nodes.emplace_back(
      std::make_unique<worker_node>(std::move(how)));
    made.serve("emails", std::move(with));
    if (auto started = made.start(); !started)
      CAF_FAIL(started.error());
    return made;
  }

  stand s;
  std::optional<node_port> port;
  std::vector<std::unique_ptr<worker_node>> nodes;
};

} // namespace inbox::test
