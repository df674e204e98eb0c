// The calls of `admin` that add, move and delete jobs.

#include "inbox/admin/call.hpp"
#include "inbox/admin/repair.hpp"
#include "inbox/statements/announcement.hpp"
#include "inbox/statements/insertion.hpp"
#include "inbox/store/dead_letters.hpp"
#include "inbox/store/mail_view.hpp"
#include "inbox/store/mend.hpp"

namespace inbox {

namespace {

using detail::admin_call;

/// @param now for a deletion, the time before which jobs are old.
expected<change_result> change_jobs(const admin_call& call, const mending& what,
                                    std::span<const value> ids,
                                    const change_options& options,
                                    time_point now = host_now(),
                                    workflow_repair* repair = nullptr) {
  auto done
    = read_ids(ids, call.link, what.of).and_then([&](const auto& typed) {
        mending_options how{
          .dry_run = options.dry_run, .now = now, .goes_on = options.progress};
        if (repair) {
          how.before_commit = std::bind_front(&workflow_repair::on_redriven,
                                              repair);
          how.after_transaction = std::bind_front(
            &workflow_repair::after_transaction, repair);
        }
        return mend(call.link, call.sql, what, typed, how);
      });
  if (done && done->rows > 0 && !options.dry_run && !what.deletes())
    call.wake(what.to ? *what.to : what.of);
  return done;
}

expected<mending::rows> rows_to_move(const subscription& from,
                                     const move_options& which) {
  if (which.group && !from.description.has(column_role::group))
    return refuse(errc::missing_role,
                  "the table has no group column; leave group unset");
  if (!which.state)
    return mending::rows::waiting;
  if (which.state == job_state::ready)
    return mending::rows::ready;
  if (which.state == job_state::delayed)
    return mending::rows::delayed;
  return refuse(errc::invalid_setting,
                "only ready and delayed jobs can be moved; use redrive for "
                "dead letters");
}

/// The queue, reading `group` instead of its own if that is set.
subscription with_group(subscription queue,
                        const std::optional<std::string>& group) {
  if (group)
    queue.settings.group = group;
  return queue;
}

} // namespace

expected<std::vector<row_id>> admin::enqueue(const subscription& queue,
                                             const new_rows& jobs) {
  std::vector<row_id> ids;
  const auto keep = [&ids](std::span<const row_id> added) {
    ids.insert(ids.end(), added.begin(), added.end());
    return expected<void>{};
  };
  const auto insert = [&] {
    ids.clear();
    return enqueue_streamed(queue, jobs, keep);
  };
  return (jobs.debounces ? store::repeat_after_conflict(insert) : insert())
    .map([&] { return std::move(ids); });
}

expected<void> admin::enqueue_streamed(
  const subscription& queue, const new_rows& jobs,
  const std::function<expected<void>(std::span<const row_id>)>& on_ids) {
  return run(queue, [&](const admin_call& call) {
    written_groups groups{queue.description};
    insertions inserts{call.sql, queue.description, [&](const insertion& one) {
                         return inbox::run(call.link, one).and_then(on_ids);
                       }};
    return store::transact(call.link,
                           [&] { return inserts.add(groups.noting(jobs)); })
      .map([&] {
        if (jobs.count > 0)
          call.wake(queue, groups.all());
      });
  });
}

expected<void> admin::check_dead_letters(const subscription& queue,
                                         std::string_view remedy) const {
  return check(queue).and_then(
    [&] { return check_dead_are_own(queue, settings_.queues, remedy); });
}

expected<change_result> admin::redrive(const subscription& queue,
                                       const redrive_options& which,
                                       const change_options& options) {
  if (which.ids.empty() && !which.with_others)
    if (auto own = check_dead_letters(queue); !own)
      return tl::make_unexpected(own.error());
  const auto to = with_group(queue, which.to);
  return run(queue, [&](const admin_call& call) {
    workflow_repair repair{*this, call, which};
    return repair.prepare(options.dry_run)
      .and_then([&] {
        return change_jobs(
          call, {.of = queue, .which = mending::rows::dead, .to = &to},
          which.ids, options, host_now(), &repair);
      })
      .map([&repair](change_result done) {
        done.may_fail_again = repair.find_unrepaired();
        done.messages_set_aside = repair.messages_set_aside();
        return done;
      });
  });
}

expected<change_result> admin::release(const subscription& queue,
                                       const std::vector<value>& ids,
                                       const change_options& options) {
  return run(queue, [&](const admin_call& call) {
    return change_jobs(call, {.of = queue, .which = mending::rows::in_work},
                       ids, options);
  });
}

expected<change_result> admin::move(const subscription& from,
                                    const subscription& to,
                                    const move_options& which,
                                    const change_options& options) {
  const auto source = with_group(from, which.group);
  auto done = run(from, [&](const admin_call& call) {
    return rows_to_move(from, which).and_then([&](mending::rows rows) {
      return change_jobs(call, {.of = source, .which = rows, .to = &to},
                         which.ids, options);
    });
  });
  // On SQLite the connection now holds the file's advisory locks, which would
  // keep a service from starting.
  if (from.description.kind() == form::advisory)
    owned_.reset();
  return done;
}

expected<change_result> admin::prune(const subscription& queue,
                                     const prune_options& which,
                                     const change_options& options) {
  if (which.dead && !which.with_others)
    if (auto own = check_dead_letters(queue); !own)
      return tl::make_unexpected(own.error());
  const auto rows = which.dead ? mending::rows::dead : mending::rows::finished;
  return run(queue, [&](const admin_call& call) {
    return change_jobs(call, {.of = queue, .which = rows}, {}, options,
                       host_now() - which.older_than)
      .map([&call](change_result done) {
        if (const auto mail = store::count_mail(call.tables(), false))
          done.messages_set_aside = mail->set_aside;
        return done;
      });
  });
}

} // namespace inbox
