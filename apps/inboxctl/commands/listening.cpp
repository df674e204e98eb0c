#include "commands/listening.hpp"

#include "inbox/values/text/url.hpp"

namespace inboxctl {

inbox::expected<listening_address> read_address(const std::string& option,
                                                const std::string& text) {
  const auto at = inbox::host_port::parse(
    text.contains(':') ? text : listening_address{}.host + ":" + text);
  if (!at || at->host.empty() || !at->port)
    return inbox::refuse(inbox::errc::invalid_setting,
                         option + " \"" + text
                           + "\": write a port, or an address and a port as in "
                             "127.0.0.1:9188");
  return listening_address{.host = at->host, .port = *at->port};
}

} // namespace inboxctl
