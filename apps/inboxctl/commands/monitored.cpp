#include "commands/monitored.hpp"

#ifdef INBOXCTL_WITH_MONITOR
#include "inbox/monitor/monitor.hpp"

#include "commands/listening.hpp"
#endif

namespace inboxctl {

using inbox::expected;

#ifdef INBOXCTL_WITH_MONITOR

expected<std::shared_ptr<void>> monitored(const inbox::service& of,
                                          const std::optional<std::string>& at,
                                          bool counts_rows) {
  if (!at)
    return std::shared_ptr<void>{};
  return read_address("--monitor", *at)
    .and_then([&](const listening_address& here) {
      return inbox::monitor::open(of, {here.host, here.port, counts_rows});
    })
    .transform([](inbox::monitor made) -> std::shared_ptr<void> {
      return std::make_shared<inbox::monitor>(std::move(made));
    });
}

#else

expected<std::shared_ptr<void>>
monitored(const inbox::service&, const std::optional<std::string>& at, bool) {
  if (!at)
    return std::shared_ptr<void>{};
  return inbox::refuse(
    inbox::errc::invalid_setting,
    "--monitor is not part of this build; rebuild with cpp-httplib installed");
}

#endif

} // namespace inboxctl
