// The calls of `admin` that add, move and delete jobs.

#include "inbox/admin/call.hpp"
#include "inbox/admin/jobs/repair.hpp"
#include "inbox/commit/durable/actor_agenda.hpp"
#include "inbox/statements/announcement.hpp"
#include "inbox/statements/insertion.hpp"
#include "inbox/store/bulk_change.hpp"
#include "inbox/store/dead_letters.hpp"
#include "inbox/store/durable/actor_view.hpp"
#include "inbox/store/durable/actors.hpp"
#include "inbox/store/durable/mail_view.hpp"
#include "inbox/store/mend.hpp"

namespace inbox {

namespace {

using detail::admin_call;

/// An actor's key names its queue, so it cannot be reached in another one.
mending_options::for_actors rule_for_actors(const mending& what, bool are_named,
                                            const change_options& options) {
  using enum mending_options::for_actors;
  const bool removes = what.to ? what.changes_table()
                                   || what.to->group() != what.of.group()
                               : what.which == mending::rows::dead;
  if (!removes || !is_standard_table(what.of.description))
    return change;
  return are_named || options.with_actors ? change_and_count : keep;
}

expected<std::vector<std::string>>
read_promised_keys(const store::executor& tables, const std::string& run_id) {
  return store::read_agenda(tables, run_id)
    .transform([&](const std::string& saved) {
      std::vector<std::string> keys;
      for (const auto& promise : actor_agenda{run_id, saved}.promises())
        if (!promise->target.request_key.empty())
          keys.push_back(promise->target.request_key);
      return keys;
    });
}

/// Undoes the cancel of those actors that a redrive has not found dead.
expected<change_result> restore_actors(const admin_call& call,
                                       change_result done, bool dry_run) {
  const auto actors = store::find_actors(call.tables(), done.missing);
  if (!actors)
    return std::unexpected(actors.error());
  for (const auto& id : std::exchange(done.missing, {})) {
    const auto restore = [&] {
      return store::restore_actor(
        call.tables(), id, dry_run,
        std::bind_front(read_promised_keys, call.tables()));
    };
    const auto restored = actors->contains(id_text(id))
                            ? store::transact(call.link, restore)
                            : false;
    if (!restored) {
      if (auto left = store::leave_row(call.tables(), id, restored.error(),
                                       done);
          !left)
        return std::unexpected(left.error());
    } else if (*restored) {
      ++done.rows;
      ++done.actors;
    } else {
      done.missing.push_back(id);
    }
  }
  if (done.actors > 0 && !dry_run)
    call.wake(call.queue);
  return done;
}

/// @param now for a deletion, the time before which jobs are old.
expected<change_result> change_jobs(const admin_call& call, const mending& what,
                                    std::span<const value> ids,
                                    const change_options& options,
                                    time_point now = host_now(),
                                    workflow_repair* repair = nullptr) {
  auto done
    = read_ids(ids, call.link, what.of).and_then([&](const auto& typed) {
        mending_options how{
          .dry_run = options.dry_run,
          .now = now,
          .goes_on = options.progress,
          .actors = rule_for_actors(what, !ids.empty(), options)};
        if (repair) {
          how.are_named = repair->are_ids_named() || options.with_told;
          how.before_commit = std::bind_front(&workflow_repair::on_redriven,
                                              repair);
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
    .transform([&] { return std::move(ids); });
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
      .transform([&] {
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
      return std::unexpected(own.error());
  const auto to = with_group(queue, which.to);
  return run(queue, [&](const admin_call& call) {
    workflow_repair repair{*this, call, which};
    return repair.prepare(options.dry_run)
      .and_then([&] {
        return change_jobs(
          call, {.of = queue, .which = mending::rows::dead, .to = &to},
          which.ids, options, host_now(), &repair);
      })
      .and_then([&](change_result done) -> expected<change_result> {
        if (which.to)
          return done;
        return restore_actors(call, std::move(done), options.dry_run);
      })
      .transform([&repair](change_result done) {
        std::erase_if(done.may_fail_again, [&repair](const value& id) {
          return !repair.may_fail_again(id);
        });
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
      return std::unexpected(own.error());
  const auto rows = which.dead ? mending::rows::dead : mending::rows::finished;
  return run(queue, [&](const admin_call& call) {
    const auto before = host_now() - which.older_than;
    const auto cancelled = which.dead ? 0
                                      : store::count_cancelled_actors(
                                        call.tables(), before);
    return cancelled
      .and_then([&](std::uint64_t) {
        return change_jobs(call, {.of = queue, .which = rows}, {}, options,
                           before);
      })
      .transform([&](change_result done) {
        done.actors += *cancelled;
        if (const auto mail = store::count_mail(call.tables(), false))
          done.messages_set_aside = mail->set_aside;
        return done;
      });
  });
}

} // namespace inbox
