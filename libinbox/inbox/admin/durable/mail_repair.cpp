// The calls of `admin` that set a message aside or discard it.

#include "inbox/admin/durable/mail_repair.hpp"

#include "inbox/admin/workflows/forgotten_steps.hpp"
#include "inbox/commit/durable/message_closer.hpp"
#include "inbox/store/durable/mail_view.hpp"
#include "inbox/store/workflows/children.hpp"
#include "inbox/store/workflows/steps.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox {

namespace {

constexpr duration rest_of_repeating_timer = 1h;

std::unexpected<failure> refuse_mail_change(const value& id,
                                            const std::string& why) {
  return refuse(errc::invalid_setting,
                "job " + id.view().to_display() + " " + why);
}

std::unexpected<failure> no_such_message(const value& id, bool is_actor,
                                         const char* state,
                                         std::int64_t number) {
  return refuse_mail_change(
    id, "has no message " + std::to_string(number) + " that is " + state
          + (is_actor ? "; inboxctl actor" : "; inboxctl")
          + " mail lists its messages");
}

expected<void> set_unread_aside(const store::executor& tables,
                                const store::mail_owner& job,
                                message_closer& closer, std::int64_t number,
                                const failure& why) {
  return store::read_unread(tables, job.run_id,
                            {.limit = 1, .after = number - 1})
    .and_then([&](const std::vector<mail_item>& found) -> expected<void> {
      if (found.empty() || found.front().number != number)
        return no_such_message(job.id, job.is_typed_actor, "unread", number);
      return closer.end(found.front(), why, end_cause::failure);
    });
}

expected<void> set_entry_aside(const store::mail_owner& job,
                               message_closer& closer, std::int64_t number,
                               const failure& why) {
  const auto entry = closer.agenda.first(
    [number](const agenda_entry& one) { return -one.serial == number; });
  if (!entry)
    return no_such_message(job.id, job.is_typed_actor, "unread", number);
  if (!entry->repeats())
    return closer.end(entry, why, end_cause::failure);
  closer.agenda.postpone(*entry, why, host_now(), rest_of_repeating_timer);
  return {};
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
    return std::unexpected(records.error());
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
    .transform([](std::uint64_t) {});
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
    return std::unexpected(is_idle.error());
  if (!*is_idle)
    return refuse(errc::conflict,
                  "job " + id.view().to_display()
                    + " is running; pause the queue and try again");
  return which.number
           ? set_number_aside(tables, *job, *which.number, which.reason)
           : set_step_aside(tables, *job, which.step.value_or(""),
                            which.reason);
}

/// A parked timer does no harm, so it stays rather than interrupt a turn.
expected<void> forget_timer(const store::executor& tables, const value& id,
                            const store::stored_aside& timer) {
  const auto job = store::lock_mail_owner(tables, id);
  if (!job && job.error().code() != errc::no_such_job)
    return std::unexpected(job.error());
  if (!job || job->unique_key != timer.actor_key
      || job->lease_end > time_point{24h})
    return {};
  return message_closer::run(tables, *job, [&](message_closer& closer) {
    closer.agenda.unpark(timer.timer);
    return expected<void>{};
  });
}

/// Its request key has its answer already. It has a sender if that was not
/// told.
expected<void> discard_aside(const store::executor& tables, const value& id,
                             std::int64_t number) {
  return take_back(tables, id, number)
    .and_then([&](const store::stored_aside& stored) {
      if (stored.origin == store::aside_origin::timer)
        return forget_timer(tables, id, stored);
      const failure why{errc::handler_failed,
                        "the message was discarded: " + stored.message.reason};
      return message_closer::run(
        tables, {.id = id, .unique_key = stored.actor_key},
        [&](message_closer& closer) {
          return closer.discard({.json = stored.message.json}, why);
        });
    });
}

} // namespace

expected<void> set_number_aside(const store::executor& tables,
                                const store::mail_owner& job,
                                std::int64_t number,
                                const std::string& reason) {
  const auto set_aside = [&](message_closer& closer) {
    const failure why{errc::handler_failed, reason};
    return number < 0 ? set_entry_aside(job, closer, number, why)
                      : set_unread_aside(tables, job, closer, number, why);
  };
  auto done = message_closer::run(tables, job, set_aside);
  if (!done || !job.is_typed_actor) // An actor may be delayed for that message.
    return done;
  return store::end_delays(tables, {&job.id, 1}, host_now())
    .transform([](std::uint64_t) {});
}

expected<store::stored_aside> take_back(const store::executor& tables,
                                        const value& id, std::int64_t number) {
  auto found = store::find_aside(tables, id, number);
  const auto existed = found.and_then(
    [&](const auto&) { return store::delete_aside(tables, id, number); });
  if (!existed)
    return std::unexpected(existed.error());
  auto& stored = *found;
  if (!*existed || !stored)
    return no_such_message(id, false, "set aside", number);
  return std::move(*stored);
}

expected<void> admin::set_aside(const subscription& queue, const value& id,
                                const set_aside_options& which) {
  return run(queue, [&](const detail::admin_call& call) {
    const auto work = [&](const value& job) {
      return set_chosen_aside(call.tables(), job, which);
    };
    return change_mail(call, id, work).transform([&] { call.wake(queue); });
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
