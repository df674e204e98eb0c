#include "inbox/store/signals.hpp"

#include <nlohmann/json.hpp>

#include "inbox/statements/insertion.hpp"
#include "inbox/store/steps.hpp"
#include "inbox/store/workflow_tables.hpp"
#include "inbox/values/trace.hpp"

namespace inbox {

namespace {

expected<void> check_signal(const table& jobs, const job_signal& signal) {
  if (auto obstacle = find_workflow_obstacle(jobs))
    return refuse(errc::missing_role, std::move(*obstacle));
  return detail::check_step_name(signal.name)
    .and_then([&] { return detail::check_step_value(signal.json); })
    .and_then([&]() -> expected<void> {
      // The parser takes a NUL byte for the end of its input.
      if (signal.json.find('\0') == std::string::npos
          && nlohmann::json::accept(signal.json))
        return {};
      return refuse(errc::wrong_type, "the signal's value is not JSON; put "
                                      "text in double quotes");
    });
}

class signal_writer {
public:
  signal_writer(const signal_transaction& transaction,
                const subscription& queue, const job_signal& signal,
                time_point now)
    : transaction_(transaction), queue_(queue), signal_(signal), now_{now} {}

  expected<signal_result> write() const {
    return lock_job().and_then([this](const found_text& run_id) {
      if (!run_id)
        return explain_absence();
      return reserve(*run_id)
        .and_then([&] { return put(*run_id); })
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
    return run("UPDATE {jobs} SET {run_id} = COALESCE({run_id}, ?) "
               "WHERE {id} = ? AND {in_queue} AND ({unfinished} OR {dead})",
               {store::new_run_id(), signal_.job})
      .and_then([this] {
        return first(
          "SELECT {run_id} FROM {jobs} "
          "WHERE {id} = ? AND {in_queue} AND ({unfinished} OR {dead})",
          {signal_.job});
      });
  }

  expected<signal_result> explain_absence() const {
    return first("SELECT 1 FROM {jobs} WHERE {id} = ? AND {in_queue}",
                 {signal_.job})
      .and_then([this](const auto& found) -> expected<signal_result> {
        if (found)
          return signal_result::too_late;
        const bool moves_dead = queue_.has_dead_letters()
                                && (queue_.dead_letter_table()
                                    || !queue_.description.has(
                                      column_role::status));
        return refuse(errc::no_such_job,
                      "there is no job with the id "
                        + signal_.job.view().to_display()
                        + (moves_dead ? "; if it is a dead letter, pause the "
                                        "queue and redrive it first"
                                      : ""));
      });
  }

  /// Only MySQL reads with locks here. Its locking read of a missing record
  /// locks the gap, which blocks checkpoints and deadlocks with other senders.
  /// So the record is added first, in a state that `put` overwrites.
  expected<void> reserve(const std::string& run_id) const {
    if (transaction_.locking_clause.empty())
      return {};
    return run("INSERT INTO {inbox_steps} (run_id, kind, state, position, "
               "name, started_at) VALUES (?, 'signal', 'rejected', 0, ?, ?) "
               "ON DUPLICATE KEY UPDATE name = name",
               {run_id, signal_.name, store::step_time(now_)});
  }

  expected<signal_result> put(const std::string& run_id) const {
    return first("SELECT state FROM {inbox_steps} "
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

  expected<void> insert(const std::string& run_id) const {
    const auto now = store::step_time(now_);
    return run("INSERT INTO {inbox_steps} (run_id, kind, state, position, "
               "name, result, started_at, ended_at) "
               "VALUES (?, 'signal', 'done', 0, ?, ?, ?, ?)",
               {run_id, signal_.name, signal_.json, now, now});
  }

  expected<void> fill(const std::string& run_id) const {
    return run("UPDATE {inbox_steps} SET state = 'done', result = ?, "
               "ended_at = ? WHERE run_id = ? AND kind = 'signal' AND name = ?",
               {signal_.json, store::step_time(now_), run_id, signal_.name});
  }

  expected<signal_result> wake() const {
    return run("UPDATE {jobs} SET {retry_after} = ? WHERE {id} = ?",
               {now_, signal_.job})
      .map([] { return signal_result::delivered; });
  }

  /// A workflow keeps its own trace. One without continues in the sender's.
  expected<void> pass_trace() const {
    const auto* trace = trace_scope::here();
    if (!trace || !queue_.description.has(column_role::headers))
      return {};
    return first("SELECT {headers} FROM {jobs} WHERE {id} = ?", {signal_.job})
      .and_then([&](const found_text& stored) -> expected<void> {
        auto headers = parse_headers(stored.value_or(""));
        if (!headers || has_traceparent(*headers))
          return {};
        headers->insert(trace->begin(), trace->end());
        const auto json = to_json(*headers);
        return json ? run("UPDATE {jobs} SET {headers} = ? WHERE {id} = ?",
                          {value::json(*json), signal_.job})
                    : expected<void>{};
      });
  }

  expected<void> run(std::string_view text, store::arguments values) const {
    const auto bound = store::write(transaction_.sql, queue_, text, values);
    return transaction_.run(bound.text, bound.values).map([](const auto&) {});
  }

  expected<found_text> first(std::string_view text,
                             store::arguments values) const {
    auto bound = store::write(transaction_.sql, queue_, text, values);
    return transaction_
      .run(bound.text += transaction_.locking_clause, bound.values)
      .map([](const std::vector<value>& found) -> found_text {
        if (found.empty())
          return std::nullopt;
        return std::string{found.front().view().as_octets().value_or("")};
      });
  }

  const signal_transaction& transaction_;
  const subscription& queue_;
  const job_signal& signal_;
  time_point now_;
};

} // namespace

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
      return signal_writer{transaction, queue, signal, now}.write();
    })
    .map_error(naming(queue));
}

expected<signal_result> commit_signal(connection& database, const dialect& sql,
                                      const subscription& queue,
                                      const job_signal& signal,
                                      time_point now) {
  const signal_transaction transaction{
    .sql = sql,
    .run = [&](const std::string& text, std::span<const value> values) {
      return database.execute(text, values).map([](const execution& done) {
        return first_values(*done.rows);
      });
    }};
  return store::transact(
    database, [&] { return write_signal(transaction, queue, signal, now); });
}

} // namespace inbox
