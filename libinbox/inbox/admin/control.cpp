// The calls of `admin` that use the control table.

#include <condition_variable>

#include "inbox/admin/call.hpp"
#include "inbox/admin/family_cancel.hpp"
#include "inbox/schedule/cron_expression.hpp"
#include "inbox/store/migrations.hpp"
#include "inbox/store/pause.hpp"
#include "inbox/store/rates.hpp"
#include "inbox/store/slot_line.hpp"
#include "inbox/store/workflow_tables.hpp"

namespace inbox {

namespace {

using detail::admin_call;

/// @returns false if a stop was requested.
bool wait_for_next_poll(const std::stop_token& stop) {
  std::mutex mutex;
  std::unique_lock lock{mutex};
  std::condition_variable_any{}.wait_for(lock, stop, 200ms,
                                         [] { return false; });
  return !stop.stop_requested();
}

expected<std::vector<cancel_state>> cancel_jobs(const admin_call& call,
                                                const std::vector<value>& ids,
                                                const cancel_options& options) {
  const auto begun = std::chrono::steady_clock::now();
  std::vector states(ids.size(), cancel_state::not_tried);
  const family_cancel::context shared{.database = call.link,
                                      .sql = call.sql,
                                      .queues = call.settings.queues,
                                      .options = options};
  std::map<std::size_t, family_cancel> open;
  for (std::size_t at = 0; at < ids.size(); ++at)
    open.try_emplace(at, shared, call.queue, ids[at]);
  const auto report = [&options](const auto& job) {
    if (options.report)
      options.report(job.second.report(job.first));
  };
  do {
    for (auto job = open.begin();
         job != open.end() && !options.stop.stop_requested();) {
      const auto state = job->second.look();
      if (!state)
        return tl::make_unexpected(state.error());
      states[job->first] = *state;
      if (!job->second.is_open())
        report(*job);
      // Erasing withdraws the request, before a new job can get the same id.
      job = job->second.is_open() ? std::next(job) : open.erase(job);
      if (options.progress)
        options.progress(ids.size() - open.size());
    }
  } while (
    !open.empty()
    && std::chrono::floor<duration>(std::chrono::steady_clock::now() - begun)
         < options.wait
    && wait_for_next_poll(options.stop));
  for (const auto& job : open)
    report(job);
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
      return cursor.read(call.link).map([&](const auto& stored) {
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
    return tl::make_unexpected(valid.error());
  const auto& sql = (*pool_.to)->speaks();
  return table_ddl(**pool_.to, queue).map([&](std::string text) {
    if (uses_workflow_tables(queue.description))
      for (const auto& statement : workflow_ddl(sql, queue.description.name()))
        text += statement + ";\n";
    if (queue.settings.most_a_minute)
      for (const auto& statement :
           store::rates_ddl(sql, queue.description.name()))
        text += statement + ";\n";
    if (pool_.listen_notify)
      text += sql.announcing_trigger(queue.description);
    if (with_control)
      text += control_table{sql, queue.description.name()}.ddl() + "\n";
    return text;
  });
}

} // namespace inbox
