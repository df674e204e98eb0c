#include "inbox/workflow/signal_sender.hpp"

#include <nlohmann/json.hpp>

#include "inbox/statements/insertion.hpp"
#include "inbox/table/detail/status_values.hpp"
#include "inbox/workflow/children.hpp"
#include "inbox/workflow/step_store.hpp"

namespace inbox {

using detail::sql_text;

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
    : transaction_(transaction),
      queue_(queue),
      jobs_(queue.description),
      signal_(signal),
      now_{now} {}

  expected<signal_result> write() const {
    return lock_job().and_then([this](const std::optional<std::string>& run) {
      return run ? reserve(*run).and_then([&] { return store(*run); })
                 : explain_absence();
    });
  }

private:
  /// @returns the run id; nothing if the job has finished or does not exist.
  expected<std::optional<std::string>> lock_job() const {
    const auto& run_id = jobs_.find(column_role::run_id)->name;
    auto lock = update_job(run_id);
    lock.text("COALESCE(").name(run_id).text(", ").bind(new_run_id()).text(")");
    auto query = start("SELECT ");
    query.name(run_id).text(" FROM ").name(jobs_.name());
    return run(unfinished(where_job(lock))).and_then([&] {
      return first(unfinished(where_job(query)));
    });
  }

  expected<signal_result> explain_absence() const {
    auto query = start("SELECT 1 FROM ");
    return first(where_job(query.name(jobs_.name())))
      .and_then([this](const auto& found) -> expected<signal_result> {
        if (found)
          return signal_result::too_late;
        const bool moves_dead = queue_.has_dead_letters()
                                && (queue_.dead_letter_table()
                                    || !jobs_.has(column_role::status));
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
  /// So the record is added first, in a state that `store` overwrites.
  expected<void> reserve(const std::string& run_id) const {
    if (transaction_.locking_clause.empty())
      return {};
    auto add = start("INSERT INTO ");
    add.name(steps_table_of(jobs_.name())).text(" (run_id, kind, state, ");
    add.name("position").text(", name, started_at) VALUES (").bind(run_id);
    add.text(", 'signal', 'rejected', 0, ").bind(signal_.name).text(", ");
    add.bind(step_time(now_));
    return run(add.text(") ON DUPLICATE KEY UPDATE name = name"));
  }

  expected<signal_result> store(const std::string& run_id) const {
    auto query = start("SELECT state FROM ");
    query.name(steps_table_of(jobs_.name()));
    return first(where_step(query, run_id, step_kind::signal, signal_.name))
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
    auto add = start("INSERT INTO ");
    add.name(steps_table_of(jobs_.name())).text(" (run_id, kind, state, ");
    add.name("position").text(", name, result, started_at, ended_at) VALUES (");
    add.bind(run_id).text(", 'signal', 'done', 0, ").bind(signal_.name);
    add.text(", ").bind(signal_.json).text(", ").bind(step_time(now_));
    return run(add.text(", ").bind(step_time(now_)).text(")"));
  }

  expected<void> fill(const std::string& run_id) const {
    auto change = start("UPDATE ");
    change.name(steps_table_of(jobs_.name())).text(" SET state = 'done', ");
    change.text("result = ").bind(signal_.json);
    change.text(", ended_at = ").bind(step_time(now_));
    return run(where_step(change, run_id, step_kind::signal, signal_.name));
  }

  expected<signal_result> wake() const {
    auto change = update_job(jobs_.find(column_role::retry_after)->name);
    return run(where_job(change.bind(now_))).map([] {
      return signal_result::delivered;
    });
  }

  sql_text& where_job(sql_text& statement) const {
    statement.text(" WHERE ").name(jobs_.id().name).text(" = ");
    statement.bind(signal_.job);
    if (const auto* group = jobs_.find(column_role::group))
      statement.text(" AND ")
        .name(group->name)
        .text(" = ")
        .bind(queue_.group());
    return statement;
  }

  /// A dead letter that stays in place takes signals, for after its redrive. A
  /// job with a status of the application's own is never changed.
  sql_text& unfinished(sql_text& statement) const {
    const auto* status = jobs_.find(column_role::status);
    const auto* finished = jobs_.find(column_role::processed_at);
    const auto& values = jobs_.status_values();
    if (status) {
      auto open = detail::unfinished_statuses(values);
      open.push_back(values.dead);
      statement.text(" AND ").name(status->name);
      statement.text(" IN (" + detail::status_list(open) + ")");
    }
    if (finished && !status)
      statement.text(" AND ").name(finished->name).text(" IS NULL");
    return statement;
  }

  sql_text start(std::string_view text) const {
    return sql_text{transaction_.sql}.text(text);
  }

  sql_text update_job(const std::string& column) const {
    return start("UPDATE ")
      .name(jobs_.name())
      .text(" SET ")
      .name(column)
      .text(" = ");
  }

  expected<void> run(const sql_text& statement) const {
    return statement.run_with(transaction_.run).map([](const auto&) {});
  }

  expected<std::optional<std::string>> first(sql_text& query) const {
    return query.text(transaction_.locking_clause)
      .run_with(transaction_.run)
      .map([](const std::vector<value>& found) -> std::optional<std::string> {
        if (found.empty())
          return std::nullopt;
        return std::string{found.front().view().as_octets().value_or("")};
      });
  }

  const signal_transaction& transaction_;
  const subscription& queue_;
  const table& jobs_;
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
  auto sent = database.begin()
                .and_then(
                  [&] { return write_signal(transaction, queue, signal, now); })
                .and_then([&](signal_result result) {
                  return database.commit().map([result] { return result; });
                });
  if (!sent)
    database.roll_back();
  return sent;
}

} // namespace inbox
