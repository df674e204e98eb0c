#include "inbox/workflow/step_write.hpp"

#include "inbox/workflow/children.hpp"
#include "inbox/workflow/step_store.hpp"

namespace inbox {

namespace {

step_store steps_of(write_batch& batch) {
  return {batch.database, batch.sql, batch.queue.description};
}

} // namespace

expected<void> step_write::apply(write_batch& batch,
                                 std::span<const pending_write> writes) const {
  if (auto started = start_runs(batch, writes); !started)
    return started;
  std::vector<value> inserted;
  for (const auto& job : writes)
    if (auto done = job.as<step_write>().apply_one(batch, job, inserted); !done)
      return done;
  return steps_of(batch).insert(inserted);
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
  return steps_of(batch)
    .start_runs(ids, proposed)
    .map([&starting](std::vector<std::string> actual) {
      for (std::size_t at = 0; at < actual.size(); ++at)
        starting[at]->stored_run_id_ = std::move(actual[at]);
    });
}

expected<void> step_write::apply_one(write_batch& batch,
                                     const pending_write& job,
                                     std::vector<value>& inserted) const {
  for (const auto& step : changed)
    if (auto done = steps_of(batch).update(stored_run_id(), step); !done)
      return done;
  if (added)
    step_store::append(stored_run_id(), *added, inserted);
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
    return remaining_children(batch.database, batch.sql,
                              batch.queue.description.name(), stored_run_id(),
                              awaited->name)
      .map([](auto remaining) { return remaining.value_or(0) > 0; });
  if (awaited->kind == step_kind::sleep) {
    if (is_new_wait)
      step_store::append(stored_run_id(), *awaited, inserted);
    return true;
  }
  return steps_of(batch).state_of(stored_run_id(), *awaited).map([&](auto now) {
    if (!now)
      step_store::append(stored_run_id(), *awaited, inserted);
    return !now || *now == step_state::waiting;
  });
}

} // namespace inbox
