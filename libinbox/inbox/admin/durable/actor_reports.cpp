// The calls of `admin` that show durable actors.

#include <algorithm>

#include "inbox/admin/call.hpp"
#include "inbox/admin/durable/hanging_messages.hpp"
#include "inbox/commit/durable/actor_agenda.hpp"
#include "inbox/store/control/processes.hpp"
#include "inbox/store/control/trouble_reports.hpp"
#include "inbox/store/durable/actor_messages.hpp"
#include "inbox/store/durable/actor_view.hpp"
#include "inbox/store/durable/actors.hpp"
#include "inbox/store/durable/mail_view.hpp"
#include "inbox/store/schema/privileges.hpp"
#include "inbox/table/served_queues.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox {

namespace {

constexpr std::size_t most_named_actors = 5;

using viewed_actors = std::vector<store::viewed_actor>;

/// A job stays due at the old time when its actor puts off a timer. An agenda
/// may be large, so they are read one at a time.
expected<void> correct_due_time(const store::executor& tables,
                                store::viewed_actor& actor) {
  if (!actor.due || actor.unread > 0 || !actor.last_error.empty())
    return {};
  return store::read_agenda(tables, actor.run_id)
    .transform([&](const auto& saved) {
      const actor_agenda agenda{actor.run_id, saved};
      if (const auto next = agenda.first([](const auto&) { return true; }))
        actor.due = std::max(actor.due, std::optional{next->due});
    });
}

expected<viewed_actors> view_with_hangs(const store::executor& tables,
                                        std::span<const value> ids) {
  auto actors = store::view_actors(tables, ids);
  if (!actors || actors->empty())
    return actors;
  for (auto& actor : *actors)
    if (auto done = correct_due_time(tables, actor); !done)
      return std::unexpected(std::move(done).error());
  return read_actor_activity(tables).transform(
    [&](const actor_activity& activity) {
      for (const auto& message : activity.hanging)
        for (auto& actor : *actors)
          if (!message.is_abandoned && message.job == id_text(actor.id)) {
            actor.status = actor_status::hanging;
            actor.hanging = message;
          }
      return std::move(*actors);
    });
}

std::vector<actor_timer> timers_in(const actor_agenda& agenda) {
  constexpr std::array kinds{"timer", "request", "promise"};
  if (!agenda.damage().empty())
    return {{.kind = "timer",
             .name = "inbox.timers",
             .failures = 1,
             .error = agenda.damage()}};
  std::vector<actor_timer> timers;
  for (const auto& entry : agenda.all([](const auto&) { return true; }))
    timers.push_back(
      {.kind = kinds.at(static_cast<std::size_t>(entry->what)),
       .name = entry->name,
       .message = entry->message.is_null() ? "" : entry->message.dump(),
       .due = entry->due,
       .period = entry->period,
       .failures = entry->failures,
       .error = entry->failures > 0 ? entry->error : ""});
  std::ranges::stable_sort(timers, {}, &actor_timer::due);
  return timers;
}

/// False also if the processes' reports cannot be read.
bool is_locked_out(const store::executor& tables, const value& id) {
  const auto jobs = store::read_reports(tables);
  return jobs
         && std::ranges::any_of(*jobs, [&id](const store::troubled_job& job) {
              return job.is_locked && job.id == id_text(id);
            });
}

expected<actor_details> read_actor_details(const store::executor& tables,
                                           store::job_of_key job) {
  auto found = view_with_hangs(tables, {&job.id, 1});
  if (!found)
    return std::unexpected(found.error());
  if (found->empty())
    return refuse(errc::no_such_job, "the actor has just been deleted");
  const auto& run_id = found->front().run_id;
  return store::read_agenda(tables, run_id)
    .transform([&](const std::string& saved) {
      actor_details actor;
      static_cast<actor_summary&>(actor) = found->front();
      actor.state = std::move(job.payload);
      actor.version = job.version;
      actor.timers = timers_in({run_id, saved});
      if (is_locked_out(tables, actor.id))
        actor.last_error
          = "its commit waits for the lock of another transaction";
      return actor;
    });
}

std::vector<busy_actor> busiest_of(std::map<std::string, busy_actor> by_key) {
  std::vector<busy_actor> all;
  all.reserve(by_key.size());
  for (auto& [key, actor] : by_key)
    all.emplace_back(std::move(actor)).key = key;
  std::ranges::stable_sort(all, std::greater{}, [](const busy_actor& actor) {
    return actor.recent_messages + actor.unread;
  });
  if (all.size() <= most_named_actors)
    return all;
  const auto oldest = std::ranges::max_element(
    all, {}, &busy_actor::oldest_unread_seconds);
  auto end = all.begin() + most_named_actors;
  if (oldest >= end)
    std::iter_swap(oldest, end++);
  return {all.begin(), end};
}

actor_report sum_up_actors(const viewed_actors& active,
                           actor_activity activity) {
  actor_report report{.is_sampled = active.size() >= actor_report::sample_size,
                      .messages_per_second = activity.messages_per_second,
                      .hanging = std::move(activity.hanging)};
  std::map<std::string, busy_actor> by_key;
  for (const auto now = host_now(); const auto& actor : active) {
    if (actor.last_error.starts_with(store::crash_prefix))
      report.crashing.push_back(actor);
    else if (actor.status == actor_status::retrying
             && report.retrying.size() < most_named_actors)
      report.retrying.push_back(actor);
    if (!actor.unread_since)
      continue;
    const auto age = std::max(
      std::chrono::duration<double>{now - *actor.unread_since}.count(), 0.0);
    by_key[actor.key] = {.unread = actor.unread, .oldest_unread_seconds = age};
    report.unread += actor.unread;
    report.oldest_unread_seconds = std::max(report.oldest_unread_seconds, age);
  }
  for (const auto& [key, messages] : activity.busiest)
    by_key[key].recent_messages = messages;
  report.busiest = busiest_of(std::move(by_key));
  return report;
}

} // namespace

std::string_view to_string(actor_status status) noexcept {
  switch (status) {
    case actor_status::idle: return "idle";
    case actor_status::ready: return "ready";
    case actor_status::running: return "running";
    case actor_status::hanging: return "hanging";
    case actor_status::retrying: return "retrying";
    case actor_status::other_code: return "other_code";
    case actor_status::dead: return "dead";
    case actor_status::removed: return "removed";
  }
  return "unknown";
}

expected<std::optional<actor_report>>
admin::actor_stats(const subscription& queue) {
  using result = expected<std::optional<actor_report>>;
  return run(queue, [](const detail::admin_call& call) -> result {
    const auto tables = call.tables();
    if (!store::has_any_actor(tables) || !store::can_read_mail(tables))
      return std::nullopt;
    return store::view_active_actors(tables, actor_report::sample_size)
      .and_then([&tables](const viewed_actors& active) {
        return read_actor_activity(tables).transform(
          [&](actor_activity activity) {
            return std::optional{sum_up_actors(active, std::move(activity))};
          });
      });
  });
}

expected<std::vector<actor_summary>>
admin::list_actors(const subscription& queue, const actor_filter& filter) {
  if (!is_standard_table(queue.description))
    return {};
  // Other jobs can have such keys too, so one range may not fill the page.
  constexpr int most_ranges = 10;
  const std::size_t wanted = std::min(filter.limit, 1000U);
  std::vector<actor_summary> actors;
  auto range = filter;
  for (int read = 0; read < most_ranges && actors.size() < wanted; ++read) {
    const auto jobs = run(queue, [&range](const detail::admin_call& call) {
      return store::select_actor_range(call.tables(), "id", range);
    });
    if (!jobs)
      return std::unexpected(jobs.error());
    std::vector<value> ids;
    for (const auto& job : *jobs)
      ids.push_back(value::copy_of(job.at(0)));
    auto found = describe_actors(queue, ids);
    if (!found)
      return found;
    std::ranges::move(*found, std::back_inserter(actors));
    if (jobs->size() < std::min(range.limit, 1000U))
      break;
    range.after = store::bare_key(queue, store::text_at(jobs->back(), 1));
    range.limit = std::max(range.limit, 100U);
  }
  actors.resize(std::min(actors.size(), wanted));
  return actors;
}

expected<bool> admin::holds_actors(const subscription& queue) {
  if (!is_standard_table(queue.description))
    return false;
  return run(queue, [](const detail::admin_call& call) -> expected<bool> {
    const auto tables = call.tables();
    if (store::can_read(tables, "inbox_steps") && store::holds_actors(tables))
      return true;
    if (!store::can_read(tables, "inbox_processes"))
      return false;
    const auto processes = store::read_processes(tables).value_or(std::nullopt);
    return processes
           && std::ranges::any_of(*processes, [&call](const auto& process) {
                return serves_queue(process, call.queue,
                                    [](const served_queue& served) {
                                      return served.holds_actors;
                                    });
              });
  });
}

expected<std::vector<actor_summary>>
admin::describe_actors(const subscription& queue, std::span<const value> ids) {
  return find_actors(queue, ids).and_then([&](const auto& actors) {
    return run(queue, [&actors](const detail::admin_call& call) {
      return view_with_hangs(call.tables(), actors)
        .transform([](const auto& found) {
          return std::vector<actor_summary>(found.begin(), found.end());
        });
    });
  });
}

expected<actor_details> admin::show_actor(const subscription& queue,
                                          const std::string& key,
                                          const mail_options& options) {
  using result = expected<actor_details>;
  auto actor = run(queue, [&](const detail::admin_call& call) -> result {
    auto job = is_standard_table(queue.description)
                 ? store::read_job_of_key(call.tables(),
                                          queue.group() + "/" + key)
                 : refuse(errc::no_such_job, "");
    if (job)
      return read_actor_details(call.tables(), std::move(*job));
    if (job.error().code() != errc::no_such_job)
      return std::unexpected(job.error());
    return refuse(errc::no_such_job, "there is no actor with the key \""
                                       + to_printable(key, 255) + "\"");
  });
  if (!actor)
    return actor;
  return mail(queue, actor->id, options).transform([&actor](mail_page page) {
    actor->mail = std::move(page);
    return std::move(*actor);
  });
}

} // namespace inbox
