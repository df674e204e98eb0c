#include "inbox/store/mail/one_signal.hpp"

#include "inbox/statements/conditions.hpp"
#include "inbox/store/lock_waits.hpp"
#include "inbox/store/mail/keyed_jobs.hpp"
#include "inbox/store/mail/mail_batch.hpp"
#include "inbox/store/workflows/steps.hpp"
#include "inbox/values/trace.hpp"

namespace inbox::store {

namespace {

/// Makes a locked job due again if it has died of a `start` that cannot be
/// read, so that it takes this message's; see `take_next_start`.
expected<bool> revive_for_start(const signal_statements& tables,
                                const value& id, const std::string& run_id,
                                time_point now) {
  const auto error = tables.first(
    "SELECT {last_error} FROM {jobs} WHERE {id} = ? AND {dead}", {id});
  if (!error || !*error
      || !((*error)->starts_with("the payload ")
           || (*error)->starts_with("cannot decode the payload")))
    return error.transform([](const auto&) { return false; });
  if (const auto record = tables.first(find_own_record, {run_id});
      !record || *record)
    return record.transform([](const auto&) { return false; });
  const auto& jobs = tables.queue.description;
  return tables
    .run(
      "UPDATE {jobs} SET ?, {attempt} = ?, {retry_after} = ?? WHERE {id} = ?",
      {sql::set_status(jobs, jobs.status_values().ready),
       sql::first_attempt(jobs), now,
       sql::expression(jobs.find(column_role::processed_at), ", $ = NULL"), id})
    .transform([] { return true; });
}

class signal_writer {
public:
  signal_writer(const signal_statements& tables, const job_signal& signal,
                value job, time_point now, const signal_keeper& keep)
    : tables_(tables),
      signal_(signal),
      job_{std::move(job)},
      now_{now},
      keep_{keep} {}

  expected<signal_result> write() const {
    if (keep_)
      return find_run({}).and_then([&](const found_text& run_id) {
        return run_id ? keep_(job_, *run_id) : explain_absence();
      });
    return lock_job().and_then([this](const found_text& run_id) {
      if (!run_id)
        return explain_absence();
      return reserve(*run_id).and_then([&] {
        return signal_.is_message ? put_message(*run_id) : put(*run_id);
      });
    });
  }

private:
  using found_text = std::optional<std::string>;

  /// A dead letter that stays in place takes signals, for after its redrive.
  /// @returns the run id; nothing if the job has finished or does not exist.
  expected<found_text> lock_job() const {
    auto run_id = find_run(for_update(tables_.sql(), false));
    if (!run_id || *run_id != "")
      return run_id;
    return tables_
      .run("UPDATE {jobs} SET {run_id} = COALESCE({run_id}, ?) WHERE {id} = ?",
           {new_run_id(), job_})
      .and_then([this] { return find_run({}); });
  }

  expected<found_text> find_run(const sql::fragment& lock) const {
    return tables_.snapshot().first(
      "SELECT {run_id} FROM {jobs} "
      "WHERE {id} = ? AND {in_queue} AND ({unfinished} OR {dead})?",
      {job_, lock});
  }

  expected<signal_result> explain_absence() const {
    return tables_
      .first("SELECT 1 FROM {jobs} WHERE {id} = ? AND {in_queue}", {job_})
      .and_then([this](const auto& found) -> expected<signal_result> {
        if (found)
          return signal_result::too_late;
        const auto& queue = tables_.queue;
        const bool moves_dead = queue.has_dead_letters()
                                && (queue.dead_letter_table()
                                    || !queue.description.has(
                                      column_role::status));
        return refuse(errc::no_such_job,
                      "there is no job with the id " + job_.view().to_display()
                        + (moves_dead ? "; if it is a dead letter, pause the "
                                        "queue and redrive it first"
                                      : ""));
      });
  }

  /// MySQL's locking read of a missing record locks the gap, which blocks
  /// checkpoints and deadlocks with other senders. So the record is added
  /// first, in a state that the write replaces. On Postgres, this fails with a
  /// conflict if the mailbox has changed since the snapshot.
  expected<void> reserve(const std::string& run_id) const {
    const bool is_message = signal_.is_message;
    if (is_message ? !tables_.transaction.may_read_old_snapshot()
                   : tables_.transaction.locking_clause.empty())
      return {};
    return tables_.run(
      "INSERT INTO {inbox_steps} (run_id, kind, state, position, name, "
      "started_at) VALUES (?, ?, 0, ?, ?)?",
      {run_id,
       sql::literal(is_message ? "'mailbox', 'done'" : "'signal', 'rejected'"),
       is_message ? std::string{"mailbox"} : signal_.name, step_time(now_),
       on_conflict(tables_.sql(), "name = name", "DO NOTHING")});
  }

  expected<signal_result> put(const std::string& run_id) const {
    auto result = preview_signal(tables_, signal_, run_id);
    if (result != signal_result::stored && result != signal_result::delivered)
      return result;
    return fill(run_id)
      .and_then(
        [this] { return pass_trace(tables_, job_, trace_scope::copy()); })
      .and_then(
        [&] { return result == signal_result::delivered ? wake() : result; });
  }

  expected<signal_result> put_message(const std::string& run_id) const {
    auto result = add_message(tables_, {.id = job_, .run_id = run_id}, signal_,
                              now_);
    if (result != signal_result::stored || !signal_.start)
      return result;
    return revive_for_start(tables_, job_, run_id, now_)
      .transform([](bool is_due) {
        return is_due ? signal_result::delivered : signal_result::stored;
      });
  }

  expected<void> fill(const std::string& run_id) const {
    const auto now = step_time(now_);
    return tables_.run(
      "INSERT INTO {inbox_steps} (run_id, kind, state, position, "
      "name, result, started_at, ended_at) "
      "VALUES (?, 'signal', 'done', 0, ?, ?, ?, ?)?",
      {run_id, signal_.name, signal_.json, now, now,
       on_conflict(
         tables_.sql(),
         "state = 'done', result = VALUES(result), ended_at = VALUES(ended_at)",
         "(run_id, kind, name) DO UPDATE SET state = 'done', "
         "result = excluded.result, ended_at = excluded.ended_at")});
  }

  expected<signal_result> wake() const {
    return tables_
      .run("UPDATE {jobs} SET {retry_after} = ? WHERE {id} = ?", {now_, job_})
      .transform([] { return signal_result::delivered; });
  }

  const signal_statements& tables_;
  const job_signal& signal_;
  value job_;
  time_point now_;
  const signal_keeper& keep_;
};

/// The job may end between the search and the lock. The key is then looked up
/// again, since its successor may have it, or the message may start one.
expected<signal_result> write_by_key(const signal_statements& tables,
                                     const job_signal& signal, time_point now,
                                     const signal_keeper& keep) {
  constexpr int most_searches = 10;
  std::optional<value> ended;
  expected<signal_result> result;
  for (int searches = 0; searches < most_searches; ++searches) {
    const auto job = find_keyed_job(tables, signal, now);
    // Another sender's job may have begun and ended between two statements.
    if (!job && job.error().code() == errc::no_such_job && signal.start
        && searches < 2)
      continue;
    if (!job)
      return std::unexpected(job.error());
    if (job->was_answered)
      return signal_result::duplicate;
    if (job->id == ended)
      return result;
    result = signal_writer{tables, signal, job->id, now, keep}.write();
    if (result == signal_result::stored && job->is_new)
      return signal_result::delivered;
    if (result ? *result != signal_result::too_late
               : result.error().code() != errc::no_such_job)
      return result;
    ended = job->id;
  }
  return refuse(errc::conflict,
                "jobs with this unique key kept ending; send it again");
}

} // namespace

expected<signal_result> write_to_job(const signal_statements& tables,
                                     const job_signal& signal, time_point now,
                                     const signal_keeper& keep) {
  return signal.key
           ? write_by_key(tables, signal, now, keep)
           : signal_writer{tables, signal, signal.job, now, keep}.write();
}

expected<signal_result> preview_signal(const signal_statements& tables,
                                       const job_signal& signal,
                                       const std::string& run_id) {
  return tables
    .first("SELECT state FROM {inbox_steps} "
           "WHERE run_id = ? AND kind = 'signal' AND name = ?",
           {run_id, signal.name})
    .transform([](const auto& state) {
      if (!state || state == to_string(step_state::rejected))
        return signal_result::stored;
      if (state == to_string(step_state::waiting))
        return signal_result::delivered;
      return state == to_string(step_state::timed_out)
               ? signal_result::too_late
               : signal_result::duplicate;
    });
}

} // namespace inbox::store
