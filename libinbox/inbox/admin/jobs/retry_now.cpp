// The call of `admin` that makes delayed jobs due.

#include "inbox/admin/call.hpp"
#include "inbox/statements/bindings.hpp"
#include "inbox/store/bulk_change.hpp"
#include "inbox/store/jobs/jobs.hpp"
#include "inbox/store/workflows/children.hpp"

namespace inbox {

namespace {

/// Two queries, because the columns of a join could differ in collation.
expected<bool> has_unfinished_children(const detail::admin_call& call,
                                       const value& id) {
  if (!call.queue.description.has(column_role::run_id))
    return false;
  const auto job = store::read_job(call.tables(), id);
  if (!job || job->empty() || job->front().at(0).is_null())
    return job.transform([](const auto&) { return false; });
  return store::waits_for_children(call.tables(),
                                   store::text_at(job->front(), 0));
}

expected<change_result> make_jobs_due(const detail::admin_call& call,
                                      const statement& update,
                                      const std::vector<value>& ids) {
  // A column of whole seconds could round any other time into the future.
  const auto now = std::chrono::floor<std::chrono::seconds>(host_now());
  const auto make_due = [&](const value& id) -> expected<std::uint64_t> {
    const auto waits = has_unfinished_children(call, id);
    if (!waits)
      return std::unexpected(waits.error());
    if (*waits) // its last child makes it due
      return std::uint64_t{0};
    return execute(call.link, update, call.queue, {&id, 1}, now)
      .transform([](const execution& done) { return done.affected; });
  };
  const auto change = [&](const value& id, change_result& result) {
    return make_due(id).transform([&](std::uint64_t changed) {
      result.rows += changed;
      if (changed == 0)
        result.missing.push_back(id);
    });
  };
  return store::change_together(call.tables(), ids, change)
    .transform([&](change_result result) {
      if (result.rows > 0)
        call.wake(call.queue);
      return result;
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
