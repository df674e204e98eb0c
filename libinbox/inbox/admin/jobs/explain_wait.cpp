// Reads what `decide_wait` needs, and puts its decision into words.

#include "inbox/admin/call.hpp"
#include "inbox/admin/jobs/wait_decision.hpp"
#include "inbox/store/control/processes.hpp"
#include "inbox/store/jobs/jobs.hpp"
#include "inbox/store/pause.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox {

namespace {

using detail::admin_call;

/// The settings of the newest process apply, since the caller may lack them.
/// Each process passes over the same limited keys.
void add_capacity(queue_capacity process, queue_capacity& total) {
  process.jobs += total.jobs;
  process.limited_keys = std::max(process.limited_keys, total.limited_keys);
  process.is_saturated = process.is_saturated || total.is_saturated;
  total = process;
}

/// A process that does not report its capacity counts as the caller has
/// configured the queue.
void read_capacity(const admin_call& call, wait_facts& facts) {
  const auto configured = store::capacity_of(call.queue, call.database);
  const auto wanted = as_served(call.queue);
  const auto living
    = store::read_processes(call.tables()).value_or(std::nullopt);
  facts.has_heartbeats = living.has_value();
  bool is_listed = false;
  for (const auto& process : living.value_or(std::vector<process_status>{}))
    for (const auto& served : process.queues)
      if (served.table == wanted.table && served.group == wanted.group) {
        add_capacity(served.capacity.value_or(configured), facts.capacity);
        is_listed = true;
      }
  facts.backlog.is_served = facts.backlog.is_served || is_listed;
  if (!is_listed)
    facts.capacity = configured;
}

/// The caller may have counted only the first jobs, which one key can fill.
void add_key_classes(std::vector<key_class> keys, wait_facts& facts) {
  std::uint64_t running = 0;
  for (const auto& key : keys)
    running += key.keys * key.running;
  facts.keys = std::move(keys);
  auto& backlog = facts.backlog;
  backlog.running = std::max(backlog.running, running);
  backlog.is_served = backlog.is_served || backlog.running > 0;
  if (!backlog.is_served)
    facts.capacity.jobs = 0;
}

expected<std::vector<key_class>> read_fifo_group(const admin_call& call,
                                                 key_class group) {
  return admin{call.database, call.link}
    .list(call.queue,
          {.limit = look_statements::first, .order = job_order::preview})
    .transform([&group](const job_page& page) {
      if (page.jobs.empty())
        return std::vector<key_class>{};
      const auto running = std::ranges::find(page.jobs, job_state::in_work,
                                             &job_summary::state);
      const auto& first = running == page.jobs.end() ? page.jobs[0] : *running;
      group.is_first_delayed = first.state == job_state::delayed;
      group.first_job = first.id;
      return std::vector{group};
    });
}

std::vector<key_class> to_key_classes(const shared_rows& rows) {
  std::vector<key_class> keys;
  for (std::size_t at = 0; at < rows->size(); ++at)
    keys.push_back({.keys = to_count(rows->at(at, 0)),
                    .ready = to_count(rows->at(at, 1)),
                    .running = to_count(rows->at(at, 2)),
                    .has_key = to_count(rows->at(at, 3)) != 0,
                    .is_first_delayed = to_count(rows->at(at, 4)) != 0,
                    .is_late = to_count(rows->at(at, 5)) != 0,
                    .first_job = value::copy_of(rows->at(at, 6))});
  return keys;
}

expected<std::vector<key_class>> read_key_classes(const admin_call& call,
                                                  const wait_facts& facts) {
  const auto& rules = facts.capacity;
  const key_class whole{.ready = facts.backlog.ready,
                        .running = facts.backlog.running};
  if (!rules.is_ordered && rules.most_at_once == 0 && rules.most_a_minute == 0)
    return {};
  if (call.queue.description.is_fifo())
    return read_fifo_group(call, whole);
  if (!call.queue.description.has(column_role::partition_key))
    return std::vector{whole};
  return call
    .read({.what = rules.is_ordered ? admin_query::kind::count_ordered_keys
                                    : admin_query::kind::count_keys})
    .transform(to_key_classes);
}

std::string describe_blocking_job(const admin_call& call,
                                  const key_class& key) {
  constexpr std::size_t longest = 100;
  if (key.first_job.is_null())
    return "jobs run in order, and wait for an earlier job";
  std::string order = "the queue runs";
  if (const auto job = store::read_job(call.tables(), key.first_job);
      job && !job->empty() && !call.queue.description.is_fifo())
    order = "the key \"" + to_printable(id_text(job->front().at(2)), longest)
            + "\" runs";
  order += " in order, and waits for job "
           + to_printable(id_text(key.first_job), longest);
  if (key.running > 0)
    return order + ", which is running";
  return key.is_first_delayed
           ? order + ", which is delayed or waits for a retry"
           : order;
}

std::string describe_wait(const admin_call& call, const queue_capacity& rules,
                          const wait_decision& decision) {
  switch (decision.reason) {
    case wait_reason::concurrency_limit:
      return "jobs wait for the concurrency limit, most_at_once = "
             + std::to_string(rules.most_at_once);
    case wait_reason::rate_limit:
      return "jobs wait for the rate limit, most_a_minute = "
             + std::to_string(rules.most_a_minute);
    case wait_reason::blocked:
      return describe_blocking_job(call, decision.held_back);
    default: return {};
  }
}

} // namespace

expected<wait_report> admin::explain_wait(const subscription& queue,
                                          const queue_backlog& backlog) {
  if (backlog.ready == 0)
    return wait_report{.runnable = backlog.running, .running = backlog.running};
  return run(queue, [&](const admin_call& call) {
    // A role that may count jobs need not be allowed to read pauses.
    const auto pause = inbox::paused_since(call.link, call.sql, queue);
    wait_facts facts{.backlog = backlog, .is_paused = pause && *pause};
    if (!facts.is_paused)
      read_capacity(call, facts);
    return read_key_classes(call, facts)
      .transform([&](std::vector<key_class> keys) {
        add_key_classes(std::move(keys), facts);
        const auto decision = decide_wait(facts);
        return wait_report{
          .reason = decision.reason,
          .runnable = decision.runnable,
          .cause = describe_wait(call, facts.capacity, decision),
          .running = facts.backlog.running};
      });
  });
}

} // namespace inbox
