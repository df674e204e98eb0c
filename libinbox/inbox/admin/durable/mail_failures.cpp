// The call of `admin` that groups set-aside messages by their reason.

#include <algorithm>

#include "inbox/admin/call.hpp"
#include "inbox/store/durable/mail_view.hpp"
#include "inbox/store/durable/set_aside.hpp"

namespace inbox {

expected<std::vector<message_failure>>
admin::message_failures(const subscription& queue) {
  constexpr std::size_t most_reasons = 20;
  std::map<std::string, message_failure> by_reason;
  std::size_t left = actor_report::sample_size;
  const auto add = [&](const store::stored_aside& stored) {
    auto& alike = by_reason[stored.message.reason];
    alike = {.reason = stored.message.reason,
             .messages = alike.messages + 1,
             .key = stored.message.actor_key};
    return --left > 0;
  };
  const auto read = [&add](const detail::admin_call& call) {
    return store::can_read_mail(call.tables())
             ? store::scan_aside(call.tables(), add)
             : expected<void>{};
  };
  return run(queue, read).map([&] {
    std::vector<message_failure> all;
    all.reserve(by_reason.size());
    for (auto& [reason, alike] : by_reason)
      all.push_back(std::move(alike));
    std::ranges::stable_sort(all, std::greater{}, &message_failure::messages);
    all.resize(std::min(all.size(), std::size_t{most_reasons}));
    return all;
  });
}

} // namespace inbox
