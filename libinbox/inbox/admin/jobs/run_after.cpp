// The calls of `admin` for jobs that wait for other jobs.

#include <algorithm>

#include "inbox/admin/call.hpp"
#include "inbox/commit/workflows/fan_out.hpp"
#include "inbox/store/jobs/jobs.hpp"
#include "inbox/store/workflows/steps.hpp"
#include "inbox/table/detail/cells.hpp"

namespace inbox {

namespace {

/// The name of the one fan-out that such a job has.
constexpr auto run_after_name = "after";

expected<void> check_run_after(const subscription& queue, const new_row& job) {
  if (!queue.description.has(column_role::run_id)
      || !queue.description.has(column_role::retry_after))
    return refuse(errc::missing_role,
                  "a job that waits for others needs columns with the roles "
                  "run_id and retry_after");
  if (job.unique_key || job.request_key || job.run_at
      || job.delay != duration::zero())
    return refuse(errc::invalid_setting,
                  "a job that waits for others can have neither a unique key "
                  "nor a request key, a delay or a time to run");
  return {};
}

expected<row_id> add_waiting_job(write_batch& batch, const new_row& job,
                                 std::span<const child_jobs> children) {
  const auto& jobs = batch.queue.description;
  const auto inserts = insertions_of(
    batch.sql, jobs, rows_of(batch.queue, {&job, 1}, batch.now));
  const auto ids = inserts.and_then(
    [&](const auto& all) { return run(batch.database, all.front()); });
  if (!ids)
    return std::unexpected(ids.error());
  const fan_out parent{.parent_id = static_cast<const value&>(ids->front()),
                       .run_id = store::new_run_id(),
                       .name = run_after_name};
  const value run_id{parent.run_id};
  return store::set_column(batch.tables(), column_role::run_id,
                           {&parent.parent_id, 1}, {&run_id, 1})
    .and_then([&] { return add_children(batch, parent, children); })
    .transform([&] { return ids->front(); });
}

} // namespace

expected<row_id> admin::enqueue_after(const subscription& queue, new_row job,
                                      std::span<const child_jobs> children) {
  return run(queue, [&](const detail::admin_call& call) -> expected<row_id> {
    if (auto valid = check_run_after(queue, job); !valid)
      return std::unexpected(valid.error());
    const bool waits = std::ranges::any_of(
      children, [](const child_jobs& some) { return !some.jobs.empty(); });
    job.delay = waits ? max_delay : duration::zero();
    auto batch = call.batch();
    const auto add = [&] { return add_waiting_job(batch, job, children); };
    return store::transact(call.link, add).transform([&](row_id id) {
      for (const auto& some : children)
        call.wake(some.jobs.empty() ? queue : some.queue);
      return id;
    });
  });
}

expected<std::vector<child_status>> admin::children(const subscription& queue,
                                                    const value& id) {
  const auto job = show(queue, id);
  if (!job)
    return std::unexpected(job.error());
  if (!*job)
    return std::unexpected(
      naming(queue)({errc::no_such_job,
                     "there is no job with the id " + id.view().to_display()}));
  const auto run_id
    = cell_of(**job, queue.description, column_role::run_id).as_octets();
  if (!run_id)
    return std::vector<child_status>{};
  return run(queue, [&](const detail::admin_call& call) {
    return store::read_children(call.tables(), *run_id)
      .and_then([&call](const auto& children) {
        return store::read_child_results(call.tables(), children);
      });
  });
}

} // namespace inbox
