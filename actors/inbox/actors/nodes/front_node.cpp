#include "inbox/actors/front_node.hpp"

#include "inbox/actors/nodes/front_client.hpp"
#include "inbox/actors/nodes/front_handles.hpp"
#include "inbox/actors/nodes/service_seat.hpp"
#include "inbox/actors/runtime/supervision.hpp"
#include "inbox/actors/workers/log_queue.hpp"
#include "inbox/statements/requests/request_key.hpp"

namespace inbox {

class front_node::body {
public:
  body(caf::actor_system& host, const front_node_settings& settings,
       const std::vector<actors::service_address>& addresses)
    : timeout_{settings.timeout},
      client_{actors::spawn_front_client(host, settings, system_)} {
    const actors::link_settings link{.name = actors::own_node_name(),
                                     .slots = 0,
                                     .secret = settings.access.secret,
                                     .lost_after = settings.lost_after,
                                     .log = log_.wrap(settings.log)};
    for (std::size_t server = 0; server < addresses.size(); ++server) {
      const auto report = [client = client_, server](const auto& seat,
                                                     auto batch) {
        actors::tell_anonymously(
          client, actors::front_news{
                    .server = server, .seat = seat, .batch = std::move(batch)});
      };
      seats_.push_back(std::make_unique<actors::service_seat>(
        system_->get(), addresses[server],
        actors::seat_settings{
          .link = link, .tls = settings.access.tls, .on_news = report}));
    }
  }

  ~body() {
    actors::stop_actor(client_);
    for (const auto& seat : seats_)
      seat->leave();
  }
  body(const body&) = delete;
  body& operator=(const body&) = delete;

  [[nodiscard]] actors::front_target
  target(const expected<subscription>& queue) const {
    return {.client = client_,
            .queue = queue.map([](const auto& valid) { return valid.name; }),
            .timeout = timeout_};
  }

private:
  duration timeout_;
  actors::log_queue log_;
  std::shared_ptr<actors::private_system> system_
    = std::make_shared<actors::private_system>();
  caf::actor client_;
  std::vector<std::unique_ptr<actors::service_seat>> seats_;
};

expected<front_node> front_node::open(caf::actor_system& host,
                                      front_node_settings settings) {
  if (settings.timeout <= duration::zero()
      || settings.timeout > longest_node_timeout)
    return refuse(errc::invalid_setting,
                  "a front node's timeout must be positive, and at most "
                    + to_string(longest_node_timeout));
  if (settings.lost_after < 2s || settings.lost_after > max_delay)
    return refuse(errc::invalid_setting,
                  "a front node's lost_after must be at least 2s, because a "
                  "service sends one heartbeat a second");
  return actors::check_services(settings.services, settings.access)
    .map([&](const auto& addresses) {
      actors::make_node_messages_known();
      return front_node{std::make_shared<body>(host, settings, addresses)};
    });
}

caf::actor front_node::spawn_actor_handle(
  const expected<subscription>& queue,
  const std::function<caf::message_handler(detail::request_sender)>& handlers)
  const {
  return actors::spawn_front_actors(body_->target(queue), handlers);
}

caf::actor
front_node::spawn_queue_handle(const expected<subscription>& queue,
                               const detail::queue_types& types) const {
  return actors::spawn_front_queue(body_->target(queue), types);
}

} // namespace inbox
