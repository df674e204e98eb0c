#include "inbox/actors/nodes/network.hpp"

#include <mutex>

#include <caf/io/middleman.hpp>
#include <caf/openssl/manager.hpp>
#include <caf/openssl/publish.hpp>
#include <caf/openssl/remote_actor.hpp>

#include "inbox/actors/nodes/reachable.hpp"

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
  if (bound)
    return *bound;
  return refuse(errc::connect, "worker nodes cannot join at " + address + ":"
                                 + std::to_string(port) + ": "
                                 + render(system_, bound.error()));
}

expected<node_gate> network::find(const std::string& host, std::uint16_t port) {
  if (auto there = reach(host, port, 5s); !there)
    return tl::make_unexpected(there.error());
  auto found = has_tls_
                 ? caf::openssl::remote_actor<node_gate>(system_, host, port)
                 : system_.middleman().remote_actor<node_gate>(host, port);
  if (found)
    return std::move(*found);
  return refuse(errc::connect,
                "the process listening at " + host + ":" + std::to_string(port)
                  + " does not accept worker nodes: "
                  + render(system_, found.error())
                  + "; check that both sides use TLS, and the same version");
}

} // namespace inbox::actors
