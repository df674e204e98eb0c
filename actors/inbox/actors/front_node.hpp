#pragma once

#include <memory>
#include <string>
#include <vector>

#include "inbox/actors/durable_handle.hpp"
#include "inbox/actors/node_access.hpp"
#include "inbox/actors/queue_actor.hpp"
#include "inbox/actors/spawn_service.hpp"

namespace inbox {

/// How a front node reaches its services.
struct front_node_settings {
  /// Addresses of services that have a `node_port`, as "host:port". They use
  /// one database.
  std::vector<std::string> services{};
  node_access access{}; ///< What the services want to know or see.
  /// Each request is answered within this time, which is at most five minutes.
  /// A wait for a job's result has its own timeout.
  duration timeout = 30s;
  /// A service that has been silent for so long loses its requests to another.
  /// At least two seconds.
  duration lost_after = 5s;
  /// Open requests. Further ones get `errc::overloaded`, and are not sent.
  std::size_t max_requests = 100'000;
  /// The limit on their total size. A larger request is accepted alone.
  std::size_t max_bytes = std::size_t{256} << 20U;
  log_sink log{}; ///< Without one, warnings and errors go to stderr.
};

/// A `queue_actor` that also signals the queue's workflows. The `queue` of a
/// `signal_workflow` may be empty.
template <class Job, class Result = std::string>
using front_queue = typename queue_actor<Job, Result>::template extend_with<
  actors::interface<caf::result<signal_reply>(signal_workflow)>>;

/// A process without a database that asks durable actors, and adds jobs,
/// through the services that offer them:
///
///   auto front = inbox::or_exit(inbox::front_node::open(
///     system, {.services = {"a.lan:4711", "b.lan:4711"}}));
///   auto bank = front.handle(accounts);
///
/// A request that a service leaves unanswered goes to another one under a
/// request key, so it runs once. Requests of one sender to one key keep their
/// order. Messages travel as the JSON that is stored.
///
/// Copies share the connections. Destroy the last one before the actor system,
/// and not in one of its actors; open requests then fail. Thread-safe.
class front_node {
public:
  /// Begins to connect, and does not wait for a service.
  /// @returns `errc::invalid_setting`.
  [[nodiscard]] static expected<front_node> open(caf::actor_system& host,
                                                 front_node_settings settings);

  /// The durable actors of one type. A service answers the queries.
  template <class State, class... Messages>
  durable_handle<durable<State, Messages...>>
  handle(const durable<State, Messages...>& type) const {
    using types = detail::handle_types<durable<State, Messages...>>;
    return caf::actor_cast<typename types::handle>(
      spawn_actor_handle(type.to_subscription(),
                         std::bind_front(&types::handlers, std::cref(type))));
  }

  /// A queue of jobs or workflows, whose results are of type `Result`.
  template <class Result = std::string, class Job>
  front_queue<Job, Result> handle(const job_queue<Job>& queue) const {
    const auto handlers = [&queue](auto core) {
      return detail::queue_handlers(queue, std::move(core));
    };
    return caf::actor_cast<front_queue<Job, Result>>(spawn_queue_handle(
      queue.to_subscription(),
      {.handlers = handlers,
       .decode = &detail::queue_access::decode<Job, Result>}));
  }

private:
  class body;
  explicit front_node(std::shared_ptr<body> shared) noexcept
    : body_{std::move(shared)} {}

  [[nodiscard]] caf::actor spawn_actor_handle(
    const expected<subscription>& queue,
    const std::function<caf::message_handler(detail::request_sender)>& handlers)
    const;
  [[nodiscard]] caf::actor
  spawn_queue_handle(const expected<subscription>& queue,
                     const detail::queue_types& types) const;

  std::shared_ptr<body> body_;
};

} // namespace inbox
