#include "inbox/store/mail/signal_receivers.hpp"

#include "inbox/statements/conditions.hpp"
#include "inbox/statements/plan_hints.hpp"
#include "inbox/store/column_arrays.hpp"
#include "inbox/store/jobs/jobs.hpp"
#include "inbox/store/key_runs.hpp"
#include "inbox/store/lock_waits.hpp"
#include "inbox/store/mail/keyed_jobs.hpp"
#include "inbox/store/workflows/steps.hpp"
#include "inbox/values/trace.hpp"

namespace inbox::store {

namespace {

/// The job is in the queue. No database can use an index for this condition.
sql::fragment has_queue_unindexed(const executor& tables) {
  return [&tables](sql::writer& out) {
    out.text("COALESCE(queue, queue) = ").bind_value(tables.of.queue->group());
  };
}

/// What `hold` reads. The arguments are the time by which a job counts as due,
/// and `wake_state`.
constexpr auto held_columns
  = "id, unique_key, run_id, CASE WHEN status = 'pending' AND run_at <= ? THEN "
    "1 WHEN status = 'pending' THEN 0 ELSE 2 END, headers, ?";
/// A job may have become due since the transaction read the time.
constexpr auto due_margin = 1s;

/// The rows have the unique key and the queue of each dead workflow, and NULL
/// in the place of any other job's queue.
expected<std::vector<row>> read_key_history(const executor& tables,
                                            std::span<const value> keys) {
  const auto wanted = sql::literal("wanted");
  if (tables.traits().has_arrays)
    return tables.rows(
      "SELECT dead.* FROM unnest(?) AS wanted, LATERAL "
      "(SELECT unique_key, queue FROM {jobs} WHERE finished_at IS NOT NULL AND "
      "{dead} AND run_id IS NOT NULL? AND ?) AS dead",
      {column_arrays("t", keys), skip_long_history(*tables.of.queue, wanted),
       sql::by_unique_key(*tables.of.jobs, wanted)});
  return select_runs(
    tables, {.columns = "unique_key, CASE WHEN status = 'failed' AND run_id IS "
                        "NOT NULL THEN queue END",
             .condition = "unique_key = $0 AND finished_at IS NOT NULL",
             .order = key_history_order(tables.sql),
             .limit = last_jobs_of_key,
             .values = {keys.begin(), keys.end()}});
}

expected<std::set<std::string>> find_dead_keys(const executor& tables,
                                               std::span<const value> keys) {
  return read_key_history(tables, keys)
    .transform([&](const std::vector<row>& jobs) {
      std::set<std::string> dead;
      for (const auto& job : jobs)
        if (text_at(job, 1) == tables.of.queue->group())
          dead.insert(text_at(job, 0));
      return dead;
    });
}

} // namespace

sql::fragment wake_state(time_point now) {
  return [now](sql::writer& out) {
    out.text("CASE WHEN run_at <= ").bind_value(now);
    out.text(" THEN 1 ELSE 0 END + CASE WHEN attempts = 0 AND last_error IS "
             "NULL THEN 2 ELSE 0 END");
  };
}

void signal_receiver::read_wake_state(const value_view& cell) {
  const auto state = id_text(cell);
  is_overdue = state == "1" || state == "3";
  is_resting = state == "2" || state == "3";
}

signal_receiver* signal_receivers::find(const job_signal& signal) {
  auto id = signal.key ? std::nullopt : signal.job.view().as_integer();
  if (signal.key)
    if (const auto known = ids_by_key_.find(*signal.key);
        known != ids_by_key_.end())
      id = known->second;
  const auto job = id ? by_id_.find(*id) : by_id_.end();
  return job == by_id_.end() || (waits_ && !job->second.is_held) ? nullptr
                                                                 : &job->second;
}

/// The search takes no locks, and so it tells a locked job from a missing one.
expected<void> signal_receivers::lock(addresses signals) {
  std::set<std::string_view> seen;
  std::vector<value> keys;
  std::vector<value> ids;
  for (const auto* signal : signals)
    if (signal->key && seen.insert(*signal->key).second)
      keys.emplace_back(*signal->key);
    else if (!signal->key && signal->job.view().as_integer())
      ids.push_back(signal->job);
  const auto find_ids = [this](std::span<const value> some, std::size_t) {
    return note(tables_.rows("SELECT id, unique_key FROM {jobs} WHERE id IN "
                             "(?) AND ? AND {filter:unfinished}",
                             {some, has_queue_unindexed(tables_)}));
  };
  return lock_free_keys(keys)
    .and_then([&] { return find_keys(keys); })
    .and_then([&] { return in_chunks(ids, find_ids); })
    .and_then([this] { return lock_found(); });
}

expected<void> signal_receivers::lock_free(std::vector<value> keys) {
  if (tables_.traits().has_arrays)
    return lock_free_keys(keys);
  return find_keys(keys).and_then([this] { return lock_found(); });
}

expected<void> signal_receivers::lock_found() {
  return in_chunks(std::exchange(found_ids_, {}),
                   [this](auto some, auto) { return lock_rows(some); });
}

/// On MySQL, a locking search by key would also lock gaps.
expected<void> signal_receivers::lock_free_keys(std::vector<value>& keys) {
  if (!tables_.traits().has_arrays || keys.empty())
    return {};
  const auto held = tables_.rows(
    "SELECT job.* FROM unnest(?) AS wanted, LATERAL (SELECT "
      + std::string{held_columns}
      + " FROM {jobs} WHERE ? AND {unfinished} AND ? LIMIT 1?) AS job",
    {column_arrays("t", keys), now_ + due_margin, wake_state(now_),
     has_queue_unindexed(tables_),
     sql::by_unique_key(*tables_.of.jobs, sql::literal("wanted")),
     for_update(tables_.sql, true)});
  return hold(held).transform([&] {
    std::erase_if(keys, [this](const value& key) {
      return ids_by_key_.contains(id_text(key));
    });
  });
}

expected<void> signal_receivers::find_keys(std::span<const value> keys) {
  const auto in_queue = has_queue_unindexed(tables_);
  if (tables_.traits().has_arrays && !keys.empty())
    return note(tables_.rows(
      "SELECT job.* FROM unnest(?) AS wanted, LATERAL (SELECT id, unique_key "
      "FROM {jobs} WHERE ? AND {unfinished} AND ? LIMIT 1) AS job",
      {column_arrays("t", keys), in_queue,
       sql::by_unique_key(*tables_.of.jobs, sql::literal("wanted"))}));
  const auto column = sql::literal(sql::active_key_column(tables_.sql));
  return in_chunks(keys, [&](std::span<const value> some, std::size_t) {
    return note(tables_.rows("SELECT id, unique_key FROM {jobs} "
                             "WHERE ? IN (?) AND ? AND {unfinished}",
                             {column, some, in_queue}));
  });
}

expected<void> signal_receivers::note(const expected<std::vector<row>>& found) {
  return found.transform([this](const std::vector<row>& jobs) {
    for (const auto& job : jobs) {
      const auto id = job.at(0).as_integer().value_or(0);
      if (by_id_.try_emplace(id, signal_receiver{.id = id}).second)
        found_ids_.emplace_back(id);
      if (!job.at(1).is_null())
        ids_by_key_[text_at(job, 1)] = id;
    }
  });
}

expected<void> signal_receivers::lock_rows(std::span<const value> ids) {
  const auto prefix = waits_ ? sql::fragment{} : allow_skip_locked(tables_.sql);
  return hold(tables_.rows(
    "?SELECT " + std::string{held_columns}
      + " FROM {jobs}? WHERE id IN (?) AND {filter:unfinished}?",
    {prefix, now_ + due_margin, wake_state(now_), by_primary_key(tables_.sql),
     ids, for_update(tables_.sql, !waits_)}));
}

expected<void> signal_receivers::hold(const expected<std::vector<row>>& held) {
  if (!held)
    return std::unexpected(held.error());
  std::vector<value> without_run;
  std::vector<value> runs;
  for (const auto& found : *held) {
    const auto id = found.at(0).as_integer().value_or(0);
    if (!found.at(1).is_null())
      ids_by_key_[text_at(found, 1)] = id;
    auto& job = by_id_[id];
    job.id = id;
    job.is_held = true;
    job.unique_key = text_at(found, 1);
    job.run_id = text_at(found, 2);
    job.is_due = found.at(3).as_integer() == 1;
    job.is_running = found.at(3).as_integer() == 2;
    job.read_wake_state(found.at(5));
    job.is_new = new_runs_.contains(job.run_id);
    job.has_trace = text_at(found, 4).find(traceparent_header)
                    != std::string::npos;
    if (found.at(2).is_null()) {
      job.run_id = new_run_id();
      without_run.push_back(job.id);
      runs.emplace_back(job.run_id);
    }
  }
  return set_column(tables_, column_role::run_id, without_run, runs);
}

expected<void> signal_receivers::start(addresses messages) {
  std::vector<value> keys;
  for (const auto* message : messages)
    keys.emplace_back(*message->key);
  return find_dead_keys(tables_, keys).and_then([&](const auto& dead) {
    std::vector<value> jobs;
    for (const auto* message : messages)
      if (!dead.contains(*message->key))
        jobs.insert(jobs.end(),
                    {tables_.of.queue->group(), *message->key, *message->start,
                     *new_runs_.insert(new_run_id()).first, now_, now_});
    return tables_.insert(
      "INSERT INTO {jobs} (queue, unique_key, payload, "
      "run_id, run_at, created_at) VALUES ??",
      6, jobs,
      on_conflict(tables_.sql, "id = id",
                  "(unique_key) WHERE unique_key IS NOT NULL AND finished_at "
                  "IS NULL DO NOTHING"));
  });
}

} // namespace inbox::store
