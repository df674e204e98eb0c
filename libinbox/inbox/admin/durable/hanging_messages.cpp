// Finds the messages whose handlers hang, and takes one from its actor.

#include "inbox/admin/durable/hanging_messages.hpp"

#include "inbox/admin/durable/mail_repair.hpp"
#include "inbox/commit/durable/actor_agenda.hpp"
#include "inbox/store/control/processes.hpp"
#include "inbox/store/durable/actor_view.hpp"
#include "inbox/store/durable/mail_view.hpp"
#include "inbox/store/schema/privileges.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox {

namespace {

/// The number of a message that a process has reported; zero if its actor no
/// longer has it. A tick that has become due since the handler began is another
/// message.
expected<std::int64_t> find_number(const store::executor& tables,
                                   const std::string& run_id,
                                   const hanging_message& message) {
  if (message.number >= 0)
    return store::find_unread(tables, run_id, message.number,
                              message.request_key)
      .transform([](const auto& found) { return found ? found->number : 0; });
  return store::read_agenda(tables, run_id)
    .transform([&](const std::string& saved) {
      const auto hangs = [&message](const agenda_entry& entry) {
        return entry.serial == -message.number
               && entry.due <= host_now() - (message.running_for / 2);
      };
      return actor_agenda{run_id, saved}.first(hangs) ? message.number : 0;
    });
}

expected<bool> is_abandoned(const store::executor& tables,
                            const hanging_message& message) {
  const value id{std::int64_t{std::strtoll(message.job.c_str(), nullptr, 10)}};
  const auto actors = store::view_actors(tables, {&id, 1});
  if (!actors || actors->empty()
      || actors->front().status == actor_status::removed)
    return actors.transform([](const auto&) { return true; });
  return find_number(tables, actors->front().run_id, message)
    .transform([](std::int64_t number) { return number == 0; });
}

void add_activity(const process_status& process, const actor_activity& part,
                  actor_activity& sum) {
  sum.messages_per_second += part.messages_per_second;
  for (const auto& [key, messages] : part.busiest)
    sum.busiest[key] += messages;
  for (const auto& message : part.hanging)
    sum.hanging.emplace_back(message).process = process.host + ", pid "
                                                + std::to_string(process.pid);
}

/// @returns false if the actor no longer has the message.
expected<bool> take_hanging(const store::executor& tables, const value& id,
                            const hanging_message& message,
                            const std::string& reason) {
  const auto job = store::lock_mail_owner(tables, id);
  const auto number = job.and_then([&](const store::mail_owner& owner) {
    return find_number(tables, owner.run_id, message);
  });
  if (!number || *number == 0)
    return number.transform([](std::int64_t) { return false; });
  return set_number_aside(tables, *job, *number, reason).and_then([&] {
    return store::exclude_workers(tables, *job, host_now());
  });
}

} // namespace

expected<actor_activity> read_actor_activity(const store::executor& tables) {
  actor_activity sum;
  if (!store::can_read(tables, "inbox_processes"))
    return sum;
  const auto processes = store::read_processes(tables);
  if (!processes)
    return std::unexpected(processes.error());
  const auto wanted = as_served(*tables.of.queue);
  for (const auto& process : processes->value_or(process_list::value_type{}))
    for (const auto& queue : process.queues)
      if (queue.table == wanted.table && queue.group == wanted.group)
        add_activity(process, queue.actors, sum);
  for (auto& message : sum.hanging) {
    const auto is_gone = is_abandoned(tables, message);
    if (!is_gone)
      return std::unexpected(is_gone.error());
    message.is_abandoned = *is_gone;
  }
  std::ranges::sort(sum.hanging, std::greater{}, &hanging_message::running_for);
  return sum;
}

expected<hanging_message> admin::set_hanging_aside(const subscription& queue,
                                                   const std::string& key,
                                                   const std::string& reason) {
  const auto actor = show_actor(queue, key, {.limit = 1});
  if (!actor)
    return std::unexpected(actor.error());
  using result = expected<hanging_message>;
  return run(queue, [&](const detail::admin_call& call) -> result {
    const auto message = actor->hanging.value_or(hanging_message{});
    const auto take = [&] {
      return store::transact(call.link, [&] {
        return take_hanging(call.tables(), actor->id, message, reason);
      });
    };
    const auto has_taken = actor->hanging ? store::repeat_after_conflict(take)
                                          : false;
    if (has_taken == false)
      return refuse(errc::conflict,
                    "no process reports a hanging message of the actor \""
                      + to_printable(key, 255)
                      + "\"; inboxctl actor mail lists its messages, and "
                        "actor set-aside takes one by its number");
    return has_taken.transform([&](bool) {
      call.wake(queue);
      return hanging_message{message};
    });
  });
}

} // namespace inbox
