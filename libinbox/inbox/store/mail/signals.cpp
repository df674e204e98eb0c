#include "inbox/store/mail/signals.hpp"

#include "inbox/statements/added_signal.hpp"
#include "inbox/statements/announcement.hpp"
#include "inbox/statements/insertion.hpp"
#include "inbox/store/durable/actor_messages.hpp"
#include "inbox/store/lock_waits.hpp"
#include "inbox/store/mail/keyed_jobs.hpp"
#include "inbox/store/mail/mail_send.hpp"
#include "inbox/store/mail/next_start.hpp"
#include "inbox/store/mail/queued_mail.hpp"
#include "inbox/store/mail/signal_batch.hpp"
#include "inbox/store/mail/step_sends.hpp"
#include "inbox/store/workflows/steps.hpp"
#include "inbox/values/trace.hpp"

namespace inbox {

namespace {

class signal_writer {
public:
  signal_writer(const signal_statements& tables, const job_signal& signal,
                value job, time_point now)
    : tables_(tables),
      queue_(tables.queue),
      signal_(signal),
      job_{std::move(job)},
      now_{now} {}

  expected<signal_result> write() const {
    if (auto* step = store::step_sends::of(tables_.transaction))
      return find_run().and_then([&](const found_text& run_id) {
        return run_id ? step->add(tables_, signal_, job_, *run_id)
                      : explain_absence();
      });
    return lock_job().and_then([this](const found_text& run_id) {
      if (!run_id)
        return explain_absence();
      return (signal_.is_message
                ? put_message(*run_id)
                : reserve(*run_id).and_then([&] { return put(*run_id); }))
        .and_then([this](signal_result result) {
          const bool counts = result == signal_result::stored
                              || result == signal_result::delivered;
          return (counts ? pass_trace() : expected<void>{}).map([result] {
            return result;
          });
        });
    });
  }

private:
  using found_text = std::optional<std::string>;

  /// A dead letter that stays in place takes signals, for after its redrive.
  /// @returns the run id; nothing if the job has finished or does not exist.
  expected<found_text> lock_job() const {
    return tables_
      .run("UPDATE {jobs} SET {run_id} = COALESCE({run_id}, ?) "
           "WHERE {id} = ? AND {in_queue} AND ({unfinished} OR {dead})",
           {store::new_run_id(), job_})
      .and_then([this] { return find_run(); });
  }

  expected<found_text> find_run() const {
    return tables_.first(
      "SELECT {run_id} FROM {jobs} "
      "WHERE {id} = ? AND {in_queue} AND ({unfinished} OR {dead})",
      {job_});
  }

  expected<signal_result> explain_absence() const {
    return tables_
      .first("SELECT 1 FROM {jobs} WHERE {id} = ? AND {in_queue}", {job_})
      .and_then([this](const auto& found) -> expected<signal_result> {
        if (found)
          return signal_result::too_late;
        const bool moves_dead = queue_.has_dead_letters()
                                && (queue_.dead_letter_table()
                                    || !queue_.description.has(
                                      column_role::status));
        return refuse(errc::no_such_job,
                      "there is no job with the id " + job_.view().to_display()
                        + (moves_dead ? "; if it is a dead letter, pause the "
                                        "queue and redrive it first"
                                      : ""));
      });
  }

  /// Only MySQL reads with locks here. Its locking read of a missing record
  /// locks the gap, which blocks checkpoints and deadlocks with other senders.
  /// So the record is added first, in a state that `put` overwrites.
  expected<void> reserve(const std::string& run_id) const {
    if (tables_.transaction.locking_clause.empty())
      return {};
    return tables_.run(
      "INSERT INTO {inbox_steps} (run_id, kind, state, position, "
      "name, started_at) VALUES (?, 'signal', 'rejected', 0, ?, ?) "
      "ON DUPLICATE KEY UPDATE name = name",
      {run_id, signal_.name, store::step_time(now_)});
  }

  expected<signal_result> put(const std::string& run_id) const {
    auto result = preview_signal(tables_, signal_, run_id);
    if (result != signal_result::stored && result != signal_result::delivered)
      return result;
    return fill(run_id).and_then(
      [&] { return result == signal_result::delivered ? wake() : result; });
  }

  expected<signal_result> put_message(const std::string& run_id) const {
    const auto result = store::add_message(tables_, run_id, signal_, now_);
    if (result != signal_result::stored || !signal_.start)
      return result == signal_result::delivered ? wake() : result;
    return store::revive_for_start(tables_, job_, run_id, now_)
      .map([](bool is_due) {
        return is_due ? signal_result::delivered : signal_result::stored;
      });
  }

  expected<void> fill(const std::string& run_id) const {
    const auto now = store::step_time(now_);
    return tables_.run(
      "INSERT INTO {inbox_steps} (run_id, kind, state, position, "
      "name, result, started_at, ended_at) "
      "VALUES (?, 'signal', 'done', 0, ?, ?, ?, ?)?",
      {run_id, signal_.name, signal_.json, now, now,
       store::on_conflict(
         tables_.sql(),
         "state = 'done', result = VALUES(result), ended_at = VALUES(ended_at)",
         "(run_id, kind, name) DO UPDATE SET state = 'done', "
         "result = excluded.result, ended_at = excluded.ended_at")});
  }

  expected<signal_result> wake() const {
    return tables_
      .run("UPDATE {jobs} SET {retry_after} = ? WHERE {id} = ?", {now_, job_})
      .map([] { return signal_result::delivered; });
  }

  /// A workflow keeps its own trace. One without continues in the sender's.
  expected<void> pass_trace() const {
    const auto* trace = trace_scope::here();
    if (!trace || !queue_.description.has(column_role::headers))
      return {};
    return tables_.first("SELECT {headers} FROM {jobs} WHERE {id} = ?", {job_})
      .and_then([&](const found_text& stored) -> expected<void> {
        auto headers = parse_headers(stored.value_or(""));
        if (!headers || has_traceparent(*headers))
          return {};
        headers->insert(trace->begin(), trace->end());
        const auto json = to_json(*headers);
        return json
                 ? tables_.run("UPDATE {jobs} SET {headers} = ? WHERE {id} = ?",
                               {value::json(*json), job_})
                 : expected<void>{};
      });
  }

  const signal_statements& tables_;
  const subscription& queue_;
  const job_signal& signal_;
  value job_;
  time_point now_;
};

/// The job may end between the search and the lock. The key is then looked up
/// again, since its successor may have it, or the message may start one.
expected<signal_result> write_by_key(const signal_statements& tables,
                                     const job_signal& signal, time_point now) {
  constexpr int most_searches = 10;
  std::optional<value> ended;
  expected<signal_result> result;
  for (int searches = 0; searches < most_searches; ++searches) {
    const auto job = store::find_keyed_job(tables, signal, now);
    // Another sender's job may have begun and ended between two statements.
    if (!job && job.error().code() == errc::no_such_job && signal.start
        && searches < 2)
      continue;
    if (!job)
      return tl::make_unexpected(job.error());
    if (job->was_answered)
      return signal_result::duplicate;
    if (job->id == ended)
      return result;
    result = signal_writer{tables, signal, job->id, now}.write();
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

/// Whatever the result was: claims skip the job until this transaction ends.
expected<void> notify_queue(const signal_statements& tables,
                            const job_signal& signal) {
  if (!traits_of(tables.sql()).has_notifications)
    return {};
  return announcement_of(tables.sql(), tables.queue.description,
                         groups_of_signal(tables.queue, signal))
    .and_then([&](const announcement& what) {
      return tables.transaction.run(what.text, what.values);
    })
    .map([](const auto&) {});
}

} // namespace

expected<signal_result> preview_signal(const signal_statements& tables,
                                       const job_signal& signal,
                                       const std::string& run_id) {
  return tables
    .first("SELECT state FROM {inbox_steps} "
           "WHERE run_id = ? AND kind = 'signal' AND name = ?",
           {run_id, signal.name})
    .map([](const auto& state) {
      if (!state || state == to_string(step_state::rejected))
        return signal_result::stored;
      if (state == to_string(step_state::waiting))
        return signal_result::delivered;
      return state == to_string(step_state::timed_out)
               ? signal_result::too_late
               : signal_result::duplicate;
    });
}

std::set<std::string> groups_of_signal(const subscription& queue,
                                       const job_signal& signal) {
  if (store::is_for_actor(queue, signal))
    return {queue.group(), std::string{signals_queue}};
  return {queue.group()};
}

expected<signal_result> write_signal(const signal_transaction& transaction,
                                     const subscription& queue,
                                     const job_signal& signal, time_point now) {
  auto sender = transaction;
  if (store::step_sends::of(sender)) // A step reads at READ COMMITTED.
    sender.locking_clause = {};
  const signal_statements tables{.transaction = sender, .queue = queue};
  return check_signal(queue.description, signal)
    .and_then([&] { return store::must_queue_mail(tables, signal); })
    .and_then([&](bool must_queue) {
      if (must_queue)
        return store::queue_mail(tables, signal, now).map([] {
          return signal_result::stored;
        });
      return signal.key
               ? write_by_key(tables, signal, now)
               : signal_writer{tables, signal, signal.job, now}.write();
    })
    .and_then([&](signal_result result) {
      expected_jobs().notify({.to = queue.description.name(),
                              .groups = groups_of_signal(queue, signal)});
      return (signal.notify ? notify_queue(tables, signal) : expected<void>{})
        .map([result] { return result; });
    })
    .map_error(naming(queue));
}

expected<signal_result> commit_signal(connection& database, const dialect& sql,
                                      const subscription& queue,
                                      const job_signal& signal, time_point now,
                                      const std::function<void()>& wake,
                                      duration timeout) {
  store::batched_signal sent{
    .queue = &queue, .signal = &signal, .trace = trace_scope::copy()};
  const auto send = [&] {
    return store::send_waiting(database, sql, sent, now);
  };
  const auto done = store::repeat_after_conflict([&] {
    if (timeout > 24h)
      return store::transact_pipelined(database, send);
    return store::transact_without_waiting(database, send, timeout);
  });
  if (done && sent.wakes && wake)
    wake();
  return done.and_then([&sent] { return sent.result; });
}

} // namespace inbox
