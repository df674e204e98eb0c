#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include "inbox/actors/node_access.hpp"
#include "inbox/actors/offered_queue.hpp"
#include "inbox/actors/service.hpp"

namespace inbox {

/// How nodes join a process. Plain data.
struct node_port_settings {
  std::uint16_t port = 0; ///< 0: any that is free
  /// Who can join: this host alone by default. Any other address needs a secret
  /// or TLS.
  std::string address = "127.0.0.1";
  /// What a node has to know or show.
  node_access access{};
  /// The rows of a node go back when it has been silent for so long. It says
  /// that it lives each second.
  duration lost_after = 5s;
  /// Without one, warnings and errors go to stderr.
  log_sink log{};
};

/// Where worker nodes join this process, to work on the rows of its queues:
///
///   auto nodes = inbox::node_port::open({.port = 4711});
///   service.serve<order>("orders", *nodes);
///
/// The service claims, extends and settles; a node only runs the handler, needs
/// no access to the database, and may come and go at any time. Each row goes to
/// the node with the most free slots. One port may serve any number of queues
/// and services, and outlives them. Front nodes join at the same port; see
/// `offer`. Copies share it. Any thread.
class node_port {
public:
  /// @returns `errc::invalid_setting`; `errc::connect` when the port is taken.
  static expected<node_port> open(node_port_settings settings);

  /// The port that nodes join at, also where any free one was asked for.
  std::uint16_t port() const noexcept;

  /// What `service::serve` takes.
  operator remote_workers() const;

  /// Lets front nodes use these `durable` actors and `job_queue`s of the
  /// database, for as long as the port is open. They can use no others.
  /// @returns the error of an invalid pool or queue, and then offers none.
  template <class... Queues>
  [[nodiscard]] expected<void> offer(const pool& database,
                                     const Queues&... queues) const {
    return add_offers(database, {detail::to_offer(queues)...});
  }

  /// Offers them on a service's pool, so that requests can skip the mailbox.
  template <class... Queues>
  [[nodiscard]] expected<void> offer(const service& server,
                                     const Queues&... queues) const {
    return offer(server.database_pool(), queues...);
  }

private:
  expected<void> add_offers(const pool& database,
                            std::vector<detail::offered_queue> queues) const;

  class body;
  explicit node_port(std::shared_ptr<body> b) noexcept : body_{std::move(b)} {}
  std::shared_ptr<body> body_;
};

} // namespace inbox
