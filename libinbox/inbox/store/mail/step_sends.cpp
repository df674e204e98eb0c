#include "inbox/store/mail/step_sends.hpp"

#include <map>

#include "inbox/store/lock_waits.hpp"
#include "inbox/store/mail/mail_batch.hpp"
#include "inbox/store/mail/one_signal.hpp"
#include "inbox/store/workflows/steps.hpp"
#include "inbox/values/trace.hpp"

namespace inbox::store {

namespace {

thread_local step_sends* current_step_sends = nullptr;

bool is_accepted(const expected<signal_result>& result) {
  return result == signal_result::stored || result == signal_result::delivered;
}

expected<signal_result> preview_message(const signal_statements& tables,
                                        const job_signal& message,
                                        const std::string& run_id) {
  if (auto known = look_for_key(tables, run_id, message);
      known != signal_result::stored)
    return known;
  return tables
    .first("SELECT result FROM {inbox_steps} "
           "WHERE run_id = ? AND kind = 'mailbox' AND name = 'mailbox'",
           {run_id})
    .transform([&message](const auto& awaited) {
      return awaited == message.name ? signal_result::delivered
                                     : signal_result::stored;
    });
}

} // namespace

step_sends::step_sends(const executor& tables, void* client)
  : tables_(tables),
    client_{client},
    outer_{std::exchange(current_step_sends, this)} {}

step_sends::~step_sends() {
  current_step_sends = outer_;
}

step_sends* step_sends::of(const signal_transaction& transaction) {
  auto* step = current_step_sends;
  return step && transaction.belongs_to
             && transaction.sql.name() == step->tables_.sql.name()
             && transaction.belongs_to(step->client_)
           ? step
           : nullptr;
}

expected<void>
step_sends::drop_rolled_back(const signal_transaction& transaction) {
  if (kept_.empty())
    return {};
  return signal_statements{.transaction = transaction,
                           .queue = *tables_.of.queue}
    .first("SELECT result FROM {inbox_steps} WHERE run_id = ?", {counter_})
    .transform([this](const auto& count) {
      kept_.erase(kept_.begin() + std::stol(count.value_or("0")), kept_.end());
    });
}

expected<signal_result> step_sends::add(const signal_statements& tables,
                                        const job_signal& signal,
                                        const value& job,
                                        const std::string& run_id) {
  auto result = drop_rolled_back(tables.transaction).and_then([&] {
    return signal.is_message ? preview_message(tables, signal, run_id)
                             : preview_signal(tables, signal, run_id);
  });
  if (!is_accepted(result))
    return result;
  for (const auto& [queue, earlier, receiver, trace] : kept_) {
    if (id_text(receiver) != id_text(job)
        || queue.description.name() != tables.queue.description.name()
        || earlier.is_message != signal.is_message)
      continue;
    if (signal.message_key ? earlier.message_key == signal.message_key
                           : !signal.is_message && earlier.name == signal.name)
      return signal_result::duplicate;
    if (earlier.name == signal.name)
      result = signal_result::stored;
  }
  if (counter_.empty()) // It sorts before all runs, where no scan ends.
    counter_ = "-" + new_run_id();
  const auto* trace = trace_scope::here();
  kept_.push_back({.queue = tables.queue,
                   .signal = signal,
                   .job = job,
                   .trace = trace ? *trace : header_map{}});
  return signal_statements{.transaction = tables.transaction,
                           .queue = *tables_.of.queue}
    .run("INSERT INTO {inbox_steps} (run_id, kind, name, state, position, "
         "result, started_at) VALUES (?, 'step', 'sends', 'done', 0, ?, 0)?",
         {counter_, std::to_string(kept_.size()),
          on_conflict(
            tables_.sql, "result = VALUES(result)",
            "(run_id, kind, name) DO UPDATE SET result = excluded.result")})
    .and_then([&result] { return result; });
}

/// Shorter ids come first, so numbers are in the order of the primary key.
expected<void> step_sends::lock_in_order(const value& own_job) const {
  std::map<std::tuple<std::string, std::size_t, std::string>,
           std::pair<const table*, const value*>>
    jobs;
  const auto add_job = [&jobs](const table& in, const value& id) {
    jobs[{in.name().name(), id_text(id).size(), id_text(id)}] = {&in, &id};
  };
  add_job(*tables_.of.jobs, own_job);
  for (const auto& next : kept_)
    add_job(next.queue.description, next.job);
  for (const auto& [order, job] : jobs)
    if (auto locked = executor{tables_.database, tables_.sql, *job.first}
                        .execute("SELECT 1 FROM {jobs} WHERE {id} = ??",
                                 {*job.second, for_update(tables_.sql, false)});
        !locked)
      return locked;
  return {};
}

expected<void> step_sends::write(const value& own_job, time_point now,
                                 std::vector<added_rows>& due) {
  if (kept_.empty())
    return {};
  const auto transaction = signals_on(tables_.database, tables_.sql);
  auto locked = drop_rolled_back(transaction)
                  .and_then([this] {
                    return tables_.execute(
                      "DELETE FROM {inbox_steps} WHERE run_id = ? "
                      "AND kind = 'step' AND name = 'sends'",
                      {counter_});
                  })
                  .and_then([&] { return lock_in_order(own_job); });
  if (!locked)
    return locked;
  for (const auto& next : kept_) {
    const trace_scope trace{[&next] { return next.trace; }};
    const auto result = write_to_job(
      {.transaction = transaction, .queue = next.queue}, next.signal, now);
    if (!result && result.error().code() != errc::no_such_job)
      return std::unexpected(result.error());
    if (!is_accepted(result))
      return refuse(errc::conflict, "the receiver of \"" + next.signal.name
                                      + "\" has changed while the step ran");
    due.push_back(
      {.to = next.queue.description.name(), .groups = {next.queue.group()}});
  }
  return {};
}

} // namespace inbox::store
