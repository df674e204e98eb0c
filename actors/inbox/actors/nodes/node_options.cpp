#include "inbox/actors/node_options.hpp"

#include <sstream>

#include <caf/config_option_adder.hpp>

#include "inbox/actors/runtime/option_group.hpp"
#include "inbox/values/password.hpp"

namespace inbox {

namespace {

struct both_settings {
  front_node_settings front;
  node_port_settings port;
};

node_access read_access(settings::section& group) {
  node_access access;
  std::string file;
  group.read("secret_file", file);
  if (group.has("secret_file")) {
    if (auto secret = read_secret_file(file))
      access.secret = std::move(*secret);
    else
      group.refuse("secret_file", "secret_file: " + secret.error().message());
  }
  tls_files tls;
  group.read("tls_cert", tls.certificate);
  group.read("tls_key", tls.key);
  group.read("tls_ca", tls.authority);
  if (!(tls.certificate + tls.key + tls.authority).empty())
    access.tls = std::move(tls);
  return access;
}

both_settings read_both(settings::section& group) {
  both_settings read;
  read.front.access = read.port.access = read_access(group);
  std::string services;
  group.read("services", services);
  std::ranges::replace(services, ',', ' ');
  std::istringstream list{services};
  for (std::string address; list >> address;)
    read.front.services.push_back(address);
  group.read("timeout", read.front.timeout, 1ms);
  group.read("lost_after", read.front.lost_after, 2s);
  read.port.lost_after = read.front.lost_after;
  group.read("address", read.port.address);
  std::uint32_t port = 0;
  group.read("port", port, 0U);
  if (port > UINT16_MAX)
    group.refuse("port", "port must be at most 65535");
  read.port.port = static_cast<std::uint16_t>(port);
  return read;
}

expected<both_settings> read_node_group(const caf::actor_system_config& config,
                                        const char* required) {
  const std::string source = "CAF's configuration";
  const auto tree = detail::option_group(config, "inbox.nodes");
  settings::section group{source, "inbox.nodes", tree};
  auto read = read_both(group);
  if (!group.has(required))
    group.refuse(required, required
                             + std::string{" is not set; pass --inbox.nodes."}
                             + required);
  return group.finish().transform([&read] { return std::move(read); });
}

} // namespace

node_options::node_options(caf::actor_system_config& config,
                           caf::config_option_set& options)
  : config_{&config} {
  configure(config);
  caf::config_option_adder{options, "inbox.nodes"}
    .add<std::string>("services", "front node: HOST:PORT,HOST:PORT,...")
    .add<caf::timespan>("timeout", "front node: longest time for a request")
    .add<std::string>("address", "service: where it listens")
    .add<std::int64_t>("port", "service: its port for nodes")
    .add<caf::timespan>("lost_after", "silence after which a peer is lost")
    .add<std::string>("secret_file", "has the secret that all nodes share")
    .add<std::string>("tls_cert", "certificate of this process")
    .add<std::string>("tls_key", "its private key")
    .add<std::string>("tls_ca", "authority that signs the peers' certificates");
}

expected<front_node_settings> node_options::front() const {
  return read_node_group(*config_, "services")
    .transform([](both_settings read) { return std::move(read.front); });
}

expected<node_port_settings> node_options::port() const {
  return read_node_group(*config_, "port").transform([](both_settings read) {
    return std::move(read.port);
  });
}

} // namespace inbox
