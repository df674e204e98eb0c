// The call of `admin` that wakes waiting workflows.

#include "inbox/admin/call.hpp"
#include "inbox/admin/workflow_status.hpp"
#include "inbox/store/bulk_change.hpp"
#include "inbox/store/durable/mail_view.hpp"
#include "inbox/store/schema/workflow_tables.hpp"

namespace inbox {

namespace {

/// A parent that is no workflow would run before its children have ended.
expected<std::vector<value>> keep_wakeable(const detail::admin_call& call,
                                           std::vector<value> ids) {
  return read_workflow_statuses(call.link, call.sql, call.queue, ids)
    .transform([&ids](workflow_statuses statuses) {
      std::erase_if(ids, [&statuses](const value& id) {
        const auto& wait = statuses[id_text(id)].wait;
        return !wait || wait->kind == step_kind::children;
      });
      return std::move(ids);
    });
}

/// @returns how many of the jobs were waiting.
expected<std::uint64_t> wake_some(const detail::admin_call& call,
                                  std::span<const value> ids, bool dry_run) {
  const auto waiting = store::read_delayed_runs(call.tables(), ids, host_now())
                         .and_then([&call](std::vector<value> delayed) {
                           return keep_wakeable(call, std::move(delayed));
                         });
  if (!waiting)
    return std::unexpected(waiting.error());
  if (dry_run || waiting->empty())
    return waiting->size();
  return store::repeat_after_conflict([&] {
    return store::transact(call.link, [&] {
      return store::end_delays(call.tables(), *waiting, host_now());
    });
  });
}

/// Named jobs go one by one, so that each missing one is known. So do those of
/// a page that has failed.
expected<change_result> wake_in_pages(const detail::admin_call& call,
                                      std::span<const value> ids,
                                      bool are_named,
                                      const change_options& options) {
  const std::size_t page = are_named ? 1 : 128;
  change_result result;
  const auto wake = [&](std::span<const value> some) {
    return wake_some(call, some, options.dry_run)
      .transform([&](std::uint64_t woken) {
        result.rows += woken;
        if (are_named && woken == 0)
          result.missing.push_back(some.front());
      });
  };
  for (std::size_t at = 0; at < ids.size(); at += page) {
    if (at > 0 && options.progress && !options.progress(result.rows))
      break;
    const auto some = ids.subspan(at, std::min(page, ids.size() - at));
    auto done = store::change_all_or_each(call.tables(), some, wake, result);
    if (!done && some.size() == 1 && ids.size() > 1)
      done = store::leave_row(call.tables(), some[0], done.error(), result);
    if (!done)
      return std::unexpected(done.error());
  }
  if (result.rows > 0 && !options.dry_run)
    call.wake(call.queue);
  return result;
}

} // namespace

/// All ids are read first, because a woken workflow soon waits again.
expected<change_result> admin::wake(const subscription& queue,
                                    const std::vector<value>& ids,
                                    const change_options& options) {
  return run(
    queue, [&](const detail::admin_call& call) -> expected<change_result> {
      if (auto obstacle = find_workflow_obstacle(queue.description))
        return refuse(errc::missing_role, std::move(*obstacle));
      return (ids.empty()
                ? store::read_delayed_runs(call.tables(), {}, host_now())
                : read_ids(ids, call.link, queue))
        .and_then([&](const std::vector<value>& found) {
          return wake_in_pages(call, found, !ids.empty(), options);
        });
    });
}

} // namespace inbox
