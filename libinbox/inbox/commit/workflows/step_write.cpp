#include "inbox/commit/workflows/step_write.hpp"

#include "inbox/commit/workflows/fan_out.hpp"
#include "inbox/commit/workflows/run_guards.hpp"
#include "inbox/store/jobs/jobs.hpp"
#include "inbox/store/workflows/steps.hpp"
#include "inbox/table/standard_table.hpp"

namespace inbox {

expected<void> step_write::apply(write_batch& batch,
                                 std::span<const pending_write> writes) const {
  const auto tables = batch.tables();
  if (auto checked = start_runs(batch, writes).and_then([&] {
        return check_rounds(tables, writes);
      });
      !checked)
    return checked;
  std::vector<value> inserted;
  std::vector<value> overwritten;
  std::vector<value> raised;
  std::vector<pending_mail> mail;
  for (const auto& job : writes) {
    const auto& write = job.as<step_write>();
    if (auto done = write.apply_one(batch, job, inserted, overwritten); !done)
      return done;
    mail.push_back({.write = &write.mail,
                    .job_id = job.id,
                    .run_id = write.stored_run_id()});
    if (write.raises_priority)
      raised.push_back(*job.id);
  }
  return store_states(tables, writes)
    .and_then([&] { return write_mail(batch, mail); })
    .and_then([&] { return park_for_mail(batch, writes, overwritten); })
    .and_then([&] { return store::insert_steps(tables, inserted); })
    .and_then([&] { return store::overwrite_steps(tables, overwritten); })
    .and_then([&] { return store::raise_priority(tables, raised); });
}

expected<void> step_write::start_runs(write_batch& batch,
                                      std::span<const pending_write> writes) {
  std::vector<const step_write*> starting;
  std::vector<value> ids;
  std::vector<value> proposed;
  for (const auto& job : writes)
    if (const auto& write = job.as<step_write>(); write.starts_run) {
      starting.push_back(&write);
      ids.push_back(*job.id);
      proposed.emplace_back(write.run_id);
    }
  return store::start_runs(batch.tables(), ids, proposed)
    .transform([&starting](std::vector<std::string> actual) {
      for (std::size_t at = 0; at < actual.size(); ++at)
        starting[at]->stored_run_id_ = std::move(actual[at]);
    });
}

expected<void> step_write::check_rounds(const store::executor& tables,
                                        std::span<const pending_write> writes) {
  std::vector<expected_round> runs;
  for (const auto& job : writes)
    if (const auto& write = job.as<step_write>();
        !write.starts_run || write.stored_run_id_ != write.run_id)
      runs.push_back(
        {.run_id = write.stored_run_id(), .round = write.stored_round});
  return inbox::check_rounds(tables, runs).transform([](const auto&) {});
}

expected<void> step_write::apply_one(write_batch& batch,
                                     const pending_write& job,
                                     std::vector<value>& inserted,
                                     std::vector<value>& overwritten) const {
  const auto tables = batch.tables();
  const auto& run = stored_run_id();
  const bool overwrites = restart && restart->overwrites_round;
  auto done = restart && !overwrites ? delete_round(tables) : expected<void>{};
  for (const auto& step : closed)
    done = done.and_then(
      [&] { return store::delete_open_step(tables, run, step); });
  for (const auto& step : changed)
    done = done.and_then([&] { return store::update_step(tables, run, step); });
  if (!done)
    return done;
  // A cancel that came first would not reach these children.
  const auto is_too_late = children.empty() ? false : is_cancelled(tables);
  if (!is_too_late)
    return std::unexpected(is_too_late.error());
  for (const auto& step :
       std::span{added}.first(added.size() - (*is_too_late ? 1 : 0)))
    store::append_step(run, step,
                       overwrites && step.kind != step_kind::step ? overwritten
                                                                  : inserted);
  if (!children.empty() && !*is_too_late)
    return add_children(
      batch, {.parent_id = *job.id, .run_id = run, .name = added.back().name},
      children);
  if (!is_snoozed(job) || (!awaited && !restart))
    return {};
  return (awaited ? park(batch, inserted) : false).transform([&](bool waits) {
    if (!waits)
      make_due_now(batch, job);
  });
}

/// The settlement that follows expects the attempt that the row has then.
/// The payload column of a custom table may have a type that no CASE takes.
expected<void> step_write::store_states(const store::executor& tables,
                                        std::span<const pending_write> writes) {
  std::vector<value> ids;
  std::vector<value> payloads;
  std::optional<bool> is_standard;
  for (const auto& job : writes) {
    const auto& restart = job.as<step_write>().restart;
    if (!restart)
      continue;
    if (!is_standard)
      is_standard = writes.size() > 1 && is_standard_table(*tables.of.jobs);
    std::optional<std::int64_t> attempt;
    if (restart->resets_attempts && is_snoozed(job))
      job.end->held->attempt = attempt = tables.of.jobs->attempts_from() + 1;
    if (*is_standard && !attempt) {
      ids.push_back(*job.id);
      payloads.emplace_back(restart->payload);
    } else if (auto done = store::restart_job(tables, *job.id, restart->payload,
                                              attempt);
               !done) {
      return done;
    }
  }
  return store::set_column(tables, column_role::payload, ids, payloads);
}

expected<void> step_write::park_for_mail(write_batch& batch,
                                         std::span<const pending_write> writes,
                                         std::vector<value>& overwritten) {
  std::vector<mail_wait> waits;
  for (const auto& job : writes)
    if (const auto& write = job.as<step_write>();
        is_snoozed(job) && write.awaited
        && write.awaited->record.kind == step_kind::message)
      waits.push_back({.job = &job,
                       .run_id = write.stored_run_id(),
                       .topic = write.awaited->names.front(),
                       .last_ordinal = write.awaited->last_ordinal});
  std::vector<value> run_ids;
  for (const auto& wait : waits)
    run_ids.emplace_back(wait.run_id);
  return store::read_run_counts(batch.tables(), run_ids)
    .transform([&](const store::run_counts& counts) {
      wait_for_mail(batch, waits, counts, overwritten);
    });
}

expected<void> step_write::delete_round(const store::executor& tables) const {
  const value run{stored_run_id()};
  return store::delete_round(tables, stored_run_id(),
                             restart->ended.read_signals)
    .and_then([&] {
      return store::delete_fan_outs(
        tables, {&run, restart->ended.has_children ? 1U : 0U}, false);
    });
}

expected<bool> step_write::is_cancelled(const store::executor& tables) const {
  if (!ends_at_cancel)
    return false;
  return store::read_step_state(tables, stored_run_id(),
                                {.name = "cancel", .kind = step_kind::cancel})
    .transform(
      [](const auto& state) { return state == step_state::cancelled; });
}

/// The job's row is locked, so a sender or a last child either has committed
/// and is seen here, or makes the job due after this commit.
/// @returns whether the job has to wait.
expected<bool> step_write::park(write_batch& batch,
                                std::vector<value>& inserted) const {
  const auto tables = batch.tables();
  const auto& [record, names, last_ordinal] = *awaited;
  if (const auto cancelled = is_cancelled(tables); cancelled != false)
    return cancelled.transform([](bool) { return false; });
  if (record.kind == step_kind::children)
    return store::waits_for_children(tables, stored_run_id(), record.name);
  if (record.kind == step_kind::message)
    return true; // `park_for_mail` decides
  if (record.kind == step_kind::signal)
    return park_for_signal(tables, record, inserted);
  expected<bool> waits = true;
  for (auto name = names.begin(); waits == true && name != names.end(); ++name)
    waits = park_for_signal(tables,
                            {.name = *name,
                             .kind = step_kind::signal,
                             .state = step_state::waiting,
                             .started_at = record.started_at},
                            inserted);
  return waits;
}

/// The sender wakes a job whose record of that signal is waiting.
expected<bool> step_write::park_for_signal(const store::executor& tables,
                                           const step_record& wait,
                                           std::vector<value>& inserted) const {
  return store::read_step_state(tables, stored_run_id(), wait)
    .transform([&](auto now) {
      if (!now)
        store::append_step(stored_run_id(), wait, inserted);
      return !now || *now == step_state::waiting;
    });
}

} // namespace inbox
