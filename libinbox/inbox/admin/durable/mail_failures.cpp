// The call of `admin` that groups set-aside messages by their reason.

#include "inbox/admin/call.hpp"
#include "inbox/admin/durable/failure_groups.hpp"
#include "inbox/store/durable/mail_view.hpp"
#include "inbox/store/durable/set_aside.hpp"

namespace inbox {

expected<std::vector<message_failure>>
admin::message_failures(const subscription& queue) {
  failure_groups groups;
  const auto add = [&groups](const store::stored_aside& stored) {
    return groups.add(stored.message);
  };
  const auto read = [&add](const detail::admin_call& call) {
    return store::can_read_mail(call.tables())
             ? store::scan_aside(call.tables(), add).and_then([&call] {
                 return store::count_aside(call.tables());
               })
             : expected<std::uint64_t>{0};
  };
  return run(queue, read).transform([&groups](std::uint64_t total) {
    return groups.largest(total);
  });
}

} // namespace inbox
