#include "inbox/actors/nodes/service_address.hpp"

#include <unistd.h>

#include "inbox/actors/nodes/tls.hpp"
#include "inbox/values/text/url.hpp"

namespace inbox::actors {

namespace {

expected<service_address> read_address(const std::string& text) {
  const auto at = host_port::parse(text);
  if (!at || at->host.empty() || at->port.value_or(0) == 0)
    return refuse(errc::invalid_setting,
                  "\"" + text
                    + "\" is not a service's address; write host:port, as in "
                      "127.0.0.1:4711");
  return service_address{.host = at->host, .port = *at->port};
}

} // namespace

expected<std::vector<service_address>>
check_services(const std::vector<std::string>& addresses,
               const node_access& access) {
  if (addresses.empty())
    return refuse(errc::invalid_setting, "no service address is configured");
  if (access.tls)
    if (auto good = check_files(*access.tls); !good)
      return std::unexpected(good.error());
  std::vector<service_address> all;
  for (const auto& text : addresses) {
    auto address = read_address(text);
    if (!address)
      return std::unexpected(address.error());
    all.push_back(std::move(*address));
  }
  return all;
}

std::string own_node_name() {
  std::string host(256, '\0');
  ::gethostname(host.data(), host.size() - 1);
  return host.c_str() + ("/" + std::to_string(::getpid()));
}

} // namespace inbox::actors
