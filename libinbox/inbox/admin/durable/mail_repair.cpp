// The calls of `admin` that set a message aside, send it again or discard it.

#include "inbox/admin/call.hpp"
#include "inbox/admin/workflows/forgotten_steps.hpp"
#include "inbox/store/durable/actor_messages.hpp"
#include "inbox/store/durable/mail_view.hpp"
#include "inbox/store/jobs/jobs.hpp"
#include "inbox/store/mail/signal_batch.hpp"
#include "inbox/store/schema/workflow_tables.hpp"
#include "inbox/store/workflows/children.hpp"
#include "inbox/store/workflows/steps.hpp"
#include "inbox/values/trace.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox {

namespace {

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

tl::unexpected<failure> refuse_mail_change(const value& id,
                                           const std::string& why) {
  return refuse(errc::invalid_setting,
                "job " + id.view().to_display() + " " + why);
}

tl::unexpected<failure> no_such_message(const value& id, const char* state,
                                        std::int64_t number) {
  return refuse_mail_change(id, "has no message " + std::to_string(number)
                                  + " that is " + state
                                  + "; inboxctl mail lists its messages");
}

/// Finds the message of that number, or the next one.
mail_options from_number(std::int64_t number) {
  return {.limit = 1, .after = std::max<std::int64_t>(number, 0) - 1};
}

expected<void> set_number_aside(const store::executor& tables,
                                const store::mail_owner& job,
                                std::int64_t number,
                                const std::string& reason) {
  return store::read_unread(tables, job.run_id, from_number(number))
    .and_then([&](const std::vector<mail_item>& found) -> expected<void> {
      if (found.empty() || found.front().number != number)
        return no_such_message(job.id, "unread", number);
      return store::take_aside(tables, job, found.front(), reason);
    })
    .and_then([&]() -> expected<void> {
      if (!job.is_typed_actor) // An actor may be delayed for that message.
        return {};
      return store::end_delays(tables, {&job.id, 1}, host_now())
        .map([](std::uint64_t) {});
    });
}

/// An earlier `receive` would take a new message ahead of the later ones.
expected<void> check_is_last_message(const value& id, const step_record* last,
                                     const std::string& step) {
  if (!last)
    return refuse_mail_change(
      id, "has no received message; inboxctl mail lists its messages");
  if (last->name == step)
    return {};
  return refuse_mail_change(id, "has received its last message in \""
                                  + to_printable(last->name, 200)
                                  + "\"; set that one aside first");
}

expected<void> set_step_aside(const store::executor& tables,
                              const store::mail_owner& job,
                              const std::string& step,
                              const std::string& reason) {
  if (!job.is_unfinished && !job.is_dead)
    return refuse_mail_change(job.id,
                              "has finished, and keeps what it has received");
  const auto records = store::read_steps(tables, job.run_id);
  if (!records)
    return tl::make_unexpected(records.error());
  const auto* last = find_last_message(*records);
  return check_is_last_message(job.id, last, step)
    .and_then([&] { return store::waits_for_children(tables, job.run_id); })
    .and_then([&](bool has_children) -> expected<void> {
      if (has_children)
        return refuse_mail_change(
          job.id,
          "has unfinished children; cancel them, or wait until they end");
      return set_received_aside(tables, job, *records, *last, reason);
    })
    .and_then([&] {
      return store::end_delays(tables, {&job.id, 1}, host_now());
    })
    .map([](std::uint64_t) {});
}

/// A worker reads messages ahead, and would handle one that was set aside.
expected<void> set_chosen_aside(const store::executor& tables, const value& id,
                                const set_aside_options& which) {
  if (which.number.has_value() == which.step.has_value())
    return refuse(errc::invalid_setting,
                  "name the message either by its number or by its step");
  const auto job = store::lock_mail_owner(tables, id);
  const auto is_idle = job.and_then([&tables](const store::mail_owner& owner) {
    return store::exclude_workers(tables, owner, host_now());
  });
  if (!is_idle)
    return tl::make_unexpected(is_idle.error());
  if (!*is_idle)
    return refuse(errc::conflict,
                  "job " + id.view().to_display()
                    + " is running; pause the queue and try again");
  return which.number
           ? set_number_aside(tables, *job, *which.number, which.reason)
           : set_step_aside(tables, *job, which.step.value_or(""),
                            which.reason);
}

expected<void> discard_aside(const store::executor& tables, const value& id,
                             std::int64_t number) {
  return store::delete_aside(tables, id, number)
    .and_then([&](bool existed) -> expected<void> {
      if (!existed)
        return no_such_message(id, "set aside", number);
      return {};
    });
}

/// Of two operators who send it at once, one finds it deleted and rolls back.
expected<signal_result> resend_aside(const detail::admin_call& call,
                                     const value& id, std::int64_t number,
                                     const std::string& topic) {
  const auto found = store::read_aside(call.tables(), id, from_number(number));
  if (!found)
    return tl::make_unexpected(found.error());
  if (found->empty() || found->front().message.number != number)
    return no_such_message(id, "set aside", number);
  const auto& [message, key] = found->front();
  job_signal again{.job = key ? value{} : id,
                   .name = topic.empty() ? message.topic : topic,
                   .json = message.json,
                   .key = key,
                   .is_message = true,
                   .message_key = key ? message.message_key : std::nullopt};
  store::unmark_awaited(again.json);
  if (again.name.empty())
    return refuse(errc::invalid_setting,
                  "the topic of a received message is not stored; name it");
  auto reopened = key && again.message_key ? store::reopen_request(
                    call.tables(),
                    {.actor_key = *key, .request_key = *again.message_key})
                                           : expected<void>{};
  store::batched_signal mail{
    .queue = &call.queue, .signal = &again, .trace = trace_scope::copy()};
  const auto sent = reopened
                      .and_then([&] {
                        return store::send_waiting(call.link, call.sql, mail,
                                                   host_now());
                      })
                      .and_then([&mail] { return mail.result; });
  if (sent == signal_result::too_late)
    return refuse_mail_change(id, "has finished; the message stays set aside");
  // A worker may have read that repeat with the old reply, and would skip it.
  if (sent == signal_result::duplicate)
    return refuse(errc::busy, "a repeat of this request is unread; send the "
                              "message again once the actor has read that");
  return sent.and_then([&](signal_result result) {
    return discard_aside(call.tables(), id, number).map([result] {
      return result;
    });
  });
}

} // namespace

expected<void> admin::set_aside(const subscription& queue, const value& id,
                                const set_aside_options& which) {
  return run(queue, [&](const detail::admin_call& call) {
    const auto work = [&](const value& job) {
      return set_chosen_aside(call.tables(), job, which);
    };
    return change_mail(call, id, work).map([&] { call.wake(queue); });
  });
}

expected<signal_result> admin::resend_message(const subscription& queue,
                                              const value& id,
                                              std::int64_t number,
                                              const std::string& topic) {
  return run(queue, [&](const detail::admin_call& call) {
    auto sent = change_mail(call, id, [&](const value& job) {
      return resend_aside(call, job, number, topic);
    });
    if (sent)
      call.wake(queue);
    return sent;
  });
}

expected<void> admin::discard_message(const subscription& queue,
                                      const value& id, std::int64_t number) {
  return run(queue, [&](const detail::admin_call& call) {
    return change_mail(call, id, [&](const value& job) {
      return discard_aside(call.tables(), job, number);
    });
  });
}

} // namespace inbox
