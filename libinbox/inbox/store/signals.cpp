#include "inbox/store/signals.hpp"

#include <nlohmann/json.hpp>

#include "inbox/statements/insertion.hpp"
#include "inbox/store/keyed_jobs.hpp"
#include "inbox/store/mailbox.hpp"
#include "inbox/store/steps.hpp"
#include "inbox/store/workflow_tables.hpp"
#include "inbox/values/trace.hpp"

namespace inbox {

namespace {

expected<void> check_signal(const table& jobs, const job_signal& signal) {
  if (auto obstacle = find_workflow_obstacle(jobs))
    return refuse(errc::missing_role, std::move(*obstacle));
  if (signal.key && !jobs.has(column_role::unique_key))
    return refuse(errc::missing_role, "the table has no column with the role "
                                      "unique_key; address the job by its id");
  if (signal.start && !(signal.key && signal.is_message))
    return refuse(errc::invalid_setting,
                  "only a message to a unique key can start a workflow");
  if (signal.message_key && !signal.is_message)
    return refuse(errc::invalid_setting,
                  "a signal needs no key against duplicates, because a job "
                  "takes one of each name; remove it");
  return detail::check_step_name(signal.name)
    .and_then(
      [&] { return detail::check_step_name(signal.message_key.value_or("-")); })
    .and_then([&] { return detail::check_step_value(signal.json); })
    .and_then([&]() -> expected<void> {
      // The parser takes a NUL byte for the end of its input.
      if (signal.json.find('\0') == std::string::npos
          && nlohmann::json::accept(signal.json))
        return {};
      return refuse(errc::wrong_type,
                    "the value is not JSON; put text in double quotes");
    });
}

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
      .and_then([this] {
        return tables_.first(
          "SELECT {run_id} FROM {jobs} "
          "WHERE {id} = ? AND {in_queue} AND ({unfinished} OR {dead})",
          {job_});
      });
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
    return tables_
      .first("SELECT state FROM {inbox_steps} "
             "WHERE run_id = ? AND kind = 'signal' AND name = ?",
             {run_id, signal_.name})
      .and_then([&](const auto& state) -> expected<signal_result> {
        if (!state)
          return insert(run_id).map([] { return signal_result::stored; });
        if (state == to_string(step_state::waiting))
          return fill(run_id).and_then([this] { return wake(); });
        if (state == to_string(step_state::rejected))
          return fill(run_id).map([] { return signal_result::stored; });
        return state == to_string(step_state::timed_out)
                 ? signal_result::too_late
                 : signal_result::duplicate;
      });
  }

  expected<signal_result> put_message(const std::string& run_id) const {
    const auto result = store::add_message(tables_, run_id, signal_, now_);
    return result == signal_result::delivered ? wake() : result;
  }

  expected<void> insert(const std::string& run_id) const {
    const auto now = store::step_time(now_);
    return tables_.run(
      "INSERT INTO {inbox_steps} (run_id, kind, state, position, "
      "name, result, started_at, ended_at) "
      "VALUES (?, 'signal', 'done', 0, ?, ?, ?, ?)",
      {run_id, signal_.name, signal_.json, now, now});
  }

  expected<void> fill(const std::string& run_id) const {
    return tables_.run(
      "UPDATE {inbox_steps} SET state = 'done', result = ?, "
      "ended_at = ? WHERE run_id = ? AND kind = 'signal' AND name = ?",
      {signal_.json, store::step_time(now_), run_id, signal_.name});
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

} // namespace

expected<void> signal_statements::run(std::string_view text,
                                      store::arguments values) const {
  const auto bound = store::write(sql(), queue, text, values);
  return transaction.run(bound.text, bound.values).map([](const auto&) {});
}

expected<std::optional<value>>
signal_statements::first_value(std::string_view text,
                               store::arguments values) const {
  auto bound = store::write(sql(), queue, text, values);
  if (locks)
    bound.text += transaction.locking_clause;
  return transaction.run(bound.text, bound.values)
    .map([](const std::vector<value>& found) {
      return found.empty() ? std::nullopt : std::optional{found.front()};
    });
}

expected<std::optional<std::string>>
signal_statements::first(std::string_view text, store::arguments values) const {
  return first_value(text, values)
    .map([](const std::optional<value>& found) -> std::optional<std::string> {
      if (!found)
        return std::nullopt;
      return std::string{found->view().as_octets().value_or("")};
    });
}

signal_transaction signals_on(connection& database, const dialect& sql) {
  return {
    .sql = sql,
    .run = [&database](const std::string& text, std::span<const value> values) {
      return database.execute(text, values).map([](const execution& done) {
        return first_values(*done.rows);
      });
    }};
}

std::string_view to_string(signal_result result) noexcept {
  switch (result) {
    case signal_result::delivered: return "delivered";
    case signal_result::stored: return "stored";
    case signal_result::duplicate: return "duplicate";
    case signal_result::too_late: return "too_late";
  }
  return "unknown";
}

expected<signal_result> write_signal(const signal_transaction& transaction,
                                     const subscription& queue,
                                     const job_signal& signal, time_point now) {
  return check_signal(queue.description, signal)
    .and_then([&] {
      const signal_statements tables{.transaction = transaction,
                                     .queue = queue};
      return signal.key
               ? write_by_key(tables, signal, now)
               : signal_writer{tables, signal, signal.job, now}.write();
    })
    .map_error(naming(queue));
}

expected<signal_result> commit_signal(connection& database, const dialect& sql,
                                      const subscription& queue,
                                      const job_signal& signal,
                                      time_point now) {
  return store::repeat_after_conflict([&] {
    return store::transact(database, [&] {
      return write_signal(signals_on(database, sql), queue, signal, now);
    });
  });
}

} // namespace inbox
