#pragma once

#include "inbox/admin/call.hpp"
#include "inbox/store/durable/mail_owner.hpp"
#include "inbox/store/durable/set_aside.hpp"
#include "inbox/store/schema/workflow_tables.hpp"

namespace inbox {

/// Runs `work(id)` in a transaction, with the id in the table's type.
template <class Work>
std::invoke_result_t<Work, const value&>
change_mail(const detail::admin_call& call, const value& id, Work work) {
  if (auto obstacle = find_workflow_obstacle(call.queue.description))
    return refuse(errc::missing_role, std::move(*obstacle));
  return read_ids({&id, 1}, call.link, call.queue)
    .and_then([&](const std::vector<value>& ids) {
      return store::repeat_after_conflict([&] {
        return store::transact(call.link, [&] { return work(ids.front()); });
      });
    });
}

/// Sets an unread message aside, or for a negative number an entry of a typed
/// actor's agenda. A repeating timer rests for an hour instead.
/// @pre no worker has the job.
expected<void> set_number_aside(const store::executor& tables,
                                const store::mail_owner& job,
                                std::int64_t number, const std::string& reason);

/// Deletes a message that was set aside. Of two operators who do that at once,
/// one gets an error. @returns the message.
expected<store::stored_aside> take_back(const store::executor& tables,
                                        const value& id, std::int64_t number);

} // namespace inbox
