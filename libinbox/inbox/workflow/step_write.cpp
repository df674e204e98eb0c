#include "inbox/workflow/step_write.hpp"

#include "inbox/store/jobs.hpp"
#include "inbox/store/steps.hpp"
#include "inbox/workflow/fan_out.hpp"

namespace inbox {

expected<void> step_write::apply(write_batch& batch,
                                 std::span<const pending_write> writes) const {
  if (auto started = start_runs(batch, writes); !started)
    return started;
  std::vector<value> inserted;
  for (const auto& job : writes)
    if (auto done = job.as<step_write>().apply_one(batch, job, inserted); !done)
      return done;
  return store::insert_steps(batch.tables(), inserted);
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
    .map([&starting](std::vector<std::string> actual) {
      for (std::size_t at = 0; at < actual.size(); ++at)
        starting[at]->stored_run_id_ = std::move(actual[at]);
    });
}

expected<void> step_write::apply_one(write_batch& batch,
                                     const pending_write& job,
                                     std::vector<value>& inserted) const {
  for (const auto& step : changed)
    if (auto done = store::update_step(batch.tables(), stored_run_id(), step);
        !done)
      return done;
  if (added)
    store::append_step(stored_run_id(), *added, inserted);
  if (!children.empty())
    return add_children(
      batch,
      {.parent_id = *job.id, .run_id = stored_run_id(), .name = added->name},
      children);
  if (!awaited || !job.end || job.end->what != event::snooze)
    return {};
  return park(batch, inserted).map([&](bool waits) {
    if (waits)
      return;
    job.end->delay = duration::zero();
    batch.due.push_back(
      {.to = batch.queue.description.name(), .groups = {batch.queue.group()}});
  });
}

/// The job's row is locked, so a sender or a last child either has committed
/// and is seen here, or makes the job due after this commit.
/// @returns whether the job has to wait.
expected<bool> step_write::park(write_batch& batch,
                                std::vector<value>& inserted) const {
  if (awaited->kind == step_kind::children)
    return store::waits_for_children(batch.tables(), stored_run_id(),
                                     awaited->name);
  if (awaited->kind == step_kind::sleep) {
    if (is_new_wait)
      store::append_step(stored_run_id(), *awaited, inserted);
    return true;
  }
  return store::read_step_state(batch.tables(), stored_run_id(), *awaited)
    .map([&](auto now) {
      if (!now)
        store::append_step(stored_run_id(), *awaited, inserted);
      return !now || *now == step_state::waiting;
    });
}

} // namespace inbox
