// The call of `admin` that makes delayed jobs due.

#include "inbox/admin/call.hpp"
#include "inbox/statements/batch_sql.hpp"
#include "inbox/statements/bindings.hpp"
#include "inbox/workflow/schema.hpp"

namespace inbox {

namespace {

/// Two queries, because the columns of a join could differ in collation.
expected<bool> has_unfinished_children(const detail::admin_call& call,
                                       const value& id) {
  const auto& jobs = call.queue.description;
  const auto* column = jobs.find(column_role::run_id);
  if (!column)
    return false;
  detail::sql_text find_run{call.sql};
  find_run.text("SELECT ").name(column->name).text(" FROM ").name(jobs.name());
  find_run.text(" WHERE ").name(jobs.id().name).text(" = ").bind(id);
  const auto job = find_run.run(call.link);
  if (!job)
    return tl::make_unexpected(job.error());
  if (job->rows->size() == 0 || job->rows->at(0, 0).is_null())
    return false;
  const std::string run_id{job->rows->at(0, 0).as_octets().value_or("")};
  detail::sql_text find_open{call.sql};
  find_open.text("SELECT 1 FROM ");
  find_open.name(workflow_table(jobs.name(), fan_outs_table));
  find_open.text(" WHERE remaining > 0 AND run_id = ").bind(run_id);
  return find_open.run(call.link).map(
    [](const execution& found) { return found.rows->size() > 0; });
}

expected<change_result> make_jobs_due(const detail::admin_call& call,
                                      const statement& update,
                                      const std::vector<value>& ids) {
  // A column of whole seconds could round any other time into the future.
  const auto now = std::chrono::floor<std::chrono::seconds>(host_now());
  change_result result;
  const auto update_all = [&]() -> expected<void> {
    for (const auto& id : ids) {
      const auto waits = has_unfinished_children(call, id);
      if (!waits)
        return tl::make_unexpected(waits.error());
      if (*waits) { // its last child makes it due
        result.missing.push_back(id);
        continue;
      }
      const auto done = execute(call.link, update, call.queue, {&id, 1}, now);
      if (!done)
        return tl::make_unexpected(done.error());
      result.rows += done->affected;
      if (done->affected == 0)
        result.missing.push_back(id);
    }
    return {};
  };
  return call.transact(update_all).map([&] {
    if (result.rows > 0)
      call.wake(call.queue);
    return std::move(result);
  });
}

} // namespace

expected<change_result> admin::retry_now(const subscription& queue,
                                         const std::vector<value>& ids) {
  return run(queue, [&](const detail::admin_call& call) {
    return call.sql.administer(queue, {.what = admin_query::kind::make_due})
      .and_then([&](const statement& update) {
        return read_ids(ids, call.link, queue).and_then([&](const auto& typed) {
          return make_jobs_due(call, update, typed);
        });
      });
  });
}

} // namespace inbox
