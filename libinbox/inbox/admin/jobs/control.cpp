// The calls of `admin` that use the control table.

#include <algorithm>

#include "inbox/admin/call.hpp"
#include "inbox/admin/workflows/family_cancel.hpp"
#include "inbox/schedule/cron_expression.hpp"
#include "inbox/store/bulk_change.hpp"
#include "inbox/store/control/rates.hpp"
#include "inbox/store/jobs/jobs.hpp"
#include "inbox/store/pause.hpp"
#include "inbox/store/schema/migrations.hpp"
#include "inbox/store/schema/workflow_tables.hpp"
#include "inbox/store/slot_line.hpp"
#include "inbox/values/waits/pass_time.hpp"

namespace inbox {

namespace {

using detail::admin_call;

/// Cancels the plain, unclaimed jobs of a standard table, with one
/// transaction for each chunk. A chunk that fails is left as it is.
/// @param on_cancelled gets the place of each such job among the ids.
void cancel_plain_jobs(const admin_call& call, std::span<const value> ids,
                       const cancel_options& options,
                       const std::function<void(std::size_t)>& on_cancelled) {
  const auto& jobs = call.queue.description;
  if (!options.in_bulk || !is_standard_table(jobs)
      || jobs.has_custom(event::discard))
    return;
  (void)store::in_chunks(ids, [&](std::span<const value> some, std::size_t at) {
    if (options.stop.stop_requested())
      return expected<void>{};
    auto batch = call.batch(call.link.clock().value_or(host_now()));
    expected<std::vector<value>> locked;
    const auto cancel_locked = [&] {
      locked = store::lock_plain_jobs(call.tables(), some);
      return locked.and_then([&batch](const std::vector<value>& found) {
        return found.empty() ? expected<void>{}
                             : store::cancel_unclaimed(batch, found);
      });
    };
    if (auto done = store::transact(call.link, cancel_locked); !done)
      return store::concerns_rows(call.tables(), done.error())
               ? expected<void>{}
               : done;
    for (const auto& id : *locked)
      if (const auto place = std::ranges::find(some, id); place != some.end())
        on_cancelled(at + static_cast<std::size_t>(place - some.begin()));
    return expected<void>{};
  });
}

expected<std::vector<cancel_state>> cancel_jobs(const admin_call& call,
                                                const std::vector<value>& ids,
                                                const cancel_options& options) {
  std::vector states(ids.size(), cancel_state::not_tried);
  std::uint64_t ended = 0;
  const auto report = [&options](const cancel_report& job) {
    if (options.report)
      options.report(job);
  };
  cancel_plain_jobs(call, ids, options, [&](std::size_t at) {
    states[at] = cancel_state::cancelled;
    report({.index = at});
    if (options.progress)
      options.progress(++ended);
  });
  // An entry takes kilobytes, so only jobs that are still running keep one.
  std::map<std::size_t, family_cancel> open;
  std::optional<instant> all_asked;
  do {
    for (std::size_t at = 0; at < ids.size() && !options.stop.stop_requested();
         ++at) {
      if (states[at] != cancel_state::not_tried && !open.contains(at))
        continue;
      auto& job = open
                    .try_emplace(at, call, options, call.queue, ids[at],
                                 options.skips_running)
                    .first->second;
      const auto state = job.look();
      if (!state
          && ((ids.size() == 1 && !options.in_bulk)
              || !store::concerns_rows(call.tables(), state.error())))
        return std::unexpected(state.error());
      states[at] = state.value_or(cancel_state::rejected);
      if (!state || !job.is_open()) {
        report(state ? job.report(at)
                     : cancel_report{.index = at, .why = state.error()});
        // Erasing withdraws the request, before a new job can get the same id.
        open.erase(at);
        ++ended;
      }
      if (options.progress)
        options.progress(ended);
    }
    all_asked = all_asked.value_or(std::chrono::steady_clock::now());
  } while (!open.empty()
           && std::chrono::floor<duration>(std::chrono::steady_clock::now()
                                           - *all_asked)
                < options.wait
           && pass_time(200ms, options.stop));
  for (const auto& [at, job] : open)
    report(job.report(at));
  for (std::size_t at = 0; at < ids.size(); ++at)
    if (states[at] == cancel_state::not_tried)
      report({.index = at});
  return states;
}

} // namespace

expected<bool> admin::pause(const subscription& queue, std::string_view by) {
  return run(queue, [&](const admin_call& call) {
    return inbox::pause(call.link, call.sql, queue, by);
  });
}

expected<bool> admin::resume(const subscription& queue) {
  return run(queue, [&](const admin_call& call) {
    return inbox::resume(call.link, call.sql, queue);
  });
}

expected<std::optional<std::string>>
admin::paused_since(const subscription& queue) {
  return run(queue, [&](const admin_call& call) {
    return inbox::paused_since(call.link, call.sql, queue);
  });
}

expected<std::vector<cancel_state>>
admin::cancel(const subscription& queue, const std::vector<value>& ids,
              const cancel_options& options) {
  auto states = run(queue, [&](const admin_call& call) {
    return read_ids(ids, call.link, queue).and_then([&](const auto& typed) {
      return cancel_jobs(call, typed, options);
    });
  });
  // A connection that has claimed keeps its prepared statements and, on SQLite,
  // the file's advisory locks, which would keep a service from starting.
  owned_.reset();
  return states;
}

expected<schedule_status> admin::schedule(const subscription& queue,
                                          const std::string& name,
                                          std::string_view cron) {
  return cron_expression::parse(cron).and_then([&](const auto& times) {
    return run(queue, [&](const admin_call& call) {
      const slot_line cursor{call.sql, queue, name, times};
      return cursor.read(call.link).transform([&](const auto& stored) {
        schedule_status status{std::nullopt, times.next(host_now())};
        // Until a slot is taken, the table holds the time the schedule began.
        if (stored && times.next(stored->slot - duration{1}) == stored->slot)
          status.last = stored->slot;
        if (stored)
          status.due = times.next(stored->slot);
        return status;
      });
    });
  });
}

expected<std::string> admin::ddl(const subscription& queue,
                                 bool with_control) const {
  if (auto valid = pool_.to.and_then([&](const auto&) { return check(queue); });
      !valid)
    return std::unexpected(valid.error());
  const auto& sql = (*pool_.to)->speaks();
  return table_ddl(**pool_.to, queue).transform([&](std::string text) {
    if (uses_workflow_tables(queue.description))
      for (const auto& statement : workflow_ddl(sql, queue.description.name()))
        text += statement + ";\n";
    if (queue.settings.most_a_minute)
      for (const auto& statement :
           store::rates_ddl(sql, queue.description.name()))
        text += statement + ";\n";
    if (pool_.notifies_always())
      text += sql.announcing_trigger(queue.description);
    if (with_control)
      text += control_table{sql, queue.description.name()}.ddl() + "\n";
    return text;
  });
}

} // namespace inbox
