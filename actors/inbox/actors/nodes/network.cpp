#include "inbox/actors/nodes/network.hpp"

#include <mutex>

#include <sys/socket.h>

#include <caf/io/basp_broker.hpp>
#include <caf/io/middleman.hpp>
#include <caf/openssl/manager.hpp>
#include <caf/openssl/publish.hpp>
#include <caf/scoped_actor.hpp>

#include "inbox/actors/nodes/reachable.hpp"
#include "inbox/actors/runtime/caf_lifetime.hpp"
#include "inbox/values/in_words.hpp"

namespace inbox::actors {

namespace {

caf::actor_system_config& prepare(caf::actor_system_config& config,
                                  const std::optional<tls_files>& tls) {
  // In CAF 1.x, loading a module writes to a global table of types.
  static std::mutex types;
  const std::lock_guard lock{types};
  share_one_thread(config);
  add_wire_types(config);
  load<caf::io::middleman>(config);
  if (!tls)
    return config;
  load<caf::openssl::manager>(config);
  set_certificates(config, tls->certificate, tls->key, tls->authority);
  return config;
}

/// Calls a function with CAF's broker of connections, on its thread.
template <class Change>
void with_broker(caf::io::middleman& middleman, Change change) {
  const auto broker = middleman.named_broker<caf::io::basp_broker>(
    basp_broker_name());
  middleman.run_later([broker, change] {
    change(caf::actor_cast<caf::io::basp_broker*>(broker));
  });
}

/// CAF forgets a closed connection some time later, by its socket's number. If
/// a new connection has that number by then, it forgets that one, whose node
/// then gets no answers. So the old one is forgotten when the new one comes.
void protect_new_connections(caf::io::basp_broker* broker) {
  const auto usual = broker->bhvr_stack().back();
  const auto handle = [usual](const auto&... content) {
    auto message = caf::make_message(content...);
    caf::behavior{usual}(message);
  };
  const caf::message_handler ours{
    [handle](const caf::io::new_connection_msg& opened) {
      handle(caf::delete_atom_v, opened.handle);
      handle(opened);
    },
    [handle, broker](caf::delete_atom, caf::io::connection_handle closed) {
      if (!broker->valid(closed))
        handle(caf::delete_atom_v, closed);
    }};
  broker->become(ours.or_else(usual));
}

/// Makes each connection read an end of file. A middleman does not stop while
/// its output waits for a TLS handshake. Closing the sending side too would
/// raise SIGPIPE in OpenSSL.
void stop_reading(caf::io::basp_broker* broker) {
  for (const auto& socket : broker->connections())
    ::shutdown(static_cast<int>(socket.id()), SHUT_RD);
}

} // namespace

network::network(const std::optional<tls_files>& tls)
  : has_tls_{tls.has_value()}, system_{prepare(config_, tls)} {}

expected<std::uint16_t> network::publish(const node_gate& gate,
                                         const std::string& address,
                                         std::uint16_t port) {
  auto bound = has_tls_
                 ? caf::openssl::publish(gate, port, address.c_str(), true)
                 : system_.middleman().publish(gate, port, address.c_str(),
                                               true);
  if (!bound)
    return refuse(errc::connect, "nodes cannot join at " + address + ":"
                                   + std::to_string(port) + ": "
                                   + render(system_, bound.error())
                                   + "; check that the port is free");
  with_broker(system_.middleman(), protect_new_connections);
  return *bound;
}

/// Does what CAF's `remote_actor` does, which has no timeout.
std::expected<node_gate, caf::error> network::handshake(const std::string& host,
                                                        std::uint16_t port,
                                                        duration timeout) {
  const auto middleman = has_tls_ ? system_.openssl_manager().actor_handle()
                                  : system_.middleman().actor_handle();
  node_gate gate;
  caf::error error;
  const caf::scoped_actor self{system_};
  ask(self.ptr(), middleman, timeout, caf::connect_atom_v, host, port)
    .receive(
      [&](const caf::node_id&, const caf::strong_actor_ptr& actor,
          const std::set<std::string>& signatures) {
        if (!actor)
          error = make_error(caf::sec::no_actor_published_at_port);
        else if (!system_.assignable(signatures,
                                     system_.message_types<node_gate>()))
          error = make_error(caf::sec::unexpected_actor_messaging_interface);
        else
          gate = caf::actor_cast<node_gate>(actor);
      },
      [&](const caf::error& why) { error = why; });
  if (!gate)
    return std::unexpected(std::move(error));
  return gate;
}

expected<node_gate> network::find(const std::string& host, std::uint16_t port,
                                  duration timeout) {
  if (auto there = reach(host, port, 5s); !there)
    return std::unexpected(there.error());
  auto found = handshake(host, port, timeout);
  if (found)
    return std::move(*found);
  with_broker(system_.middleman(), stop_reading);
  if (found.error() == caf::sec::request_timeout)
    return refuse(errc::connect,
                  "the handshake did not finish within " + in_words(timeout)
                    + "; check that the service is not frozen, and that both "
                      "sides use TLS or neither does");
  return refuse(errc::connect,
                "the process listening at " + host + ":" + std::to_string(port)
                  + " does not accept worker nodes: "
                  + render(system_, found.error())
                  + "; unless it was stopping, check that both sides use TLS, "
                    "and the same version");
}

} // namespace inbox::actors
