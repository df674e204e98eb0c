// The call of `admin` that makes delayed jobs due.

#include "inbox/admin/call.hpp"
#include "inbox/statements/bindings.hpp"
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
    return job.map([](const auto&) { return false; });
  return store::waits_for_children(call.tables(),
                                   store::text_at(job->front(), 0));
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
  return store::transact(call.link, update_all).map([&] {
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
