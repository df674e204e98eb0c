#include "inbox/actors/node_port.hpp"

#include "inbox/actors/nodes/front_desk.hpp"
#include "inbox/actors/nodes/gate.hpp"
#include "inbox/actors/nodes/network.hpp"
#include "inbox/actors/nodes/reachable.hpp"
#include "inbox/actors/nodes/tls.hpp"
#include "inbox/actors/runtime/supervision.hpp"
#include "inbox/actors/workers/log_queue.hpp"

namespace inbox {

namespace {

constexpr std::size_t shortest_safe_secret = 16;

/// Without TLS, a secret protects the jobs but not the port.
void warn_of_exposure(const node_port_settings& how, const log_sink& log) {
  if (how.access.tls || actors::is_loopback(how.address))
    return;
  log({log_level::warning,
       "the node port has no TLS: any host that reaches it can make this "
       "process run out of memory, even without the secret; set access.tls, or "
       "restrict the port with a firewall",
       {{"address", how.address}}});
  if (how.access.secret.size() < shortest_safe_secret)
    log({log_level::warning,
         "access.secret is shorter than " + std::to_string(shortest_safe_secret)
           + " characters, and any host that reaches the node port can test "
             "guesses offline; generate one with `openssl rand -hex 32`",
         {{"address", how.address}}});
}

} // namespace

class node_port::body {
public:
  explicit body(const node_port_settings& how)
    : sink{log.wrap(how.log)},
      hub{std::make_shared<actors::node_hub>(sink)},
      in{how.access.tls},
      desk{actors::spawn_front_desk(in.system(), how.lost_after, sink)},
      gate{actors::spawn_gate(
        in.system(),
        {hub, how.access.secret, how.lost_after, is_closing, sink, desk})} {
    const auto report = [to = sink](const failure& why) {
      to({log_level::error, why.to_string(), {}});
    };
    actors::monitor_actor(gate, "node port", report);
    actors::monitor_actor(desk, "front desk", report);
  }
  ~body() {
    *is_closing = true;
    actors::stop_actor(gate);
    actors::stop_actor(desk);
  }
  body(const body&) = delete;
  body& operator=(const body&) = delete;

  actors::log_queue log;
  log_sink sink;
  std::shared_ptr<std::atomic<bool>> is_closing
    = std::make_shared<std::atomic<bool>>(false);
  std::shared_ptr<actors::node_hub> hub;
  actors::network in;
  caf::actor desk;
  actors::node_gate gate;
  std::uint16_t port = 0;
};

expected<node_port> node_port::open(node_port_settings settings) {
  if (settings.access.empty() && !actors::is_loopback(settings.address))
    return refuse(errc::invalid_setting,
                  "anyone who can reach " + settings.address
                    + " could take jobs from the queues; set access.secret or "
                      "access.tls, or listen on 127.0.0.1 only");
  if (const auto& tls = settings.access.tls)
    if (auto good = actors::check_files(*tls); !good)
      return std::unexpected(good.error());
  settings.lost_after = std::min(settings.lost_after, max_delay);
  auto made = std::make_shared<body>(settings);
  return made->in.publish(made->gate, settings.address, settings.port)
    .transform([&](std::uint16_t port) {
      made->port = port;
      warn_of_exposure(settings, made->sink);
      return node_port{made};
    });
}

std::uint16_t node_port::port() const noexcept {
  return body_->port;
}

expected<void>
node_port::add_offers(const pool& database,
                      std::vector<detail::offered_queue> queues) const {
  if (!database.to)
    return std::unexpected(database.to.error());
  for (const auto& offered : queues)
    if (!offered.queue)
      return std::unexpected(offered.queue.error());
  for (auto& offered : queues)
    actors::tell_anonymously(
      body_->desk,
      actors::add_offer{.database = std::make_shared<pool>(database),
                        .offered = std::make_shared<detail::offered_queue>(
                          std::move(offered))});
  return {};
}

node_port::operator remote_workers() const {
  return {
    [at = body_](std::string queue, std::shared_ptr<actors::call_ends> ends) {
      // The port stays open for as long as somebody uses it.
      auto line = at->hub->open_line(std::move(queue), std::move(ends));
      return std::shared_ptr<actors::worker_line>{
        line.get(), [at, line](actors::worker_line*) mutable { line.reset(); }};
    },
    nullptr,
    [at = body_](std::string_view queue) {
      return at->hub->node_names(queue);
    }};
}

} // namespace inbox
