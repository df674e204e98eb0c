#include "inbox/actors/service/periodic_part.hpp"

#include <set>

#include "inbox/store/control/rate_pruning.hpp"
#include "inbox/store/durable/replies.hpp"
#include "inbox/store/jobs/finished_jobs.hpp"
#include "inbox/table/standard_table.hpp"

namespace inbox::actors {

namespace {

constexpr std::uint32_t most_quiet_conflicts = 10;

/// Whether a batch met locks that may soon be gone. Two processes that prune a
/// small table can block each other on MariaDB. One is rolled back or stops
/// waiting, and the other has skipped its rows.
bool has_prune_conflict(const expected<pruned_batch>& batch) {
  if (!batch)
    return batch.error().code() == errc::conflict;
  // A retry waits for each locked job again.
  constexpr std::uint64_t max_locked_jobs = 10;
  const auto& why = batch->deleted.why;
  if (why && why->code() == errc::busy)
    return batch->deleted.kept <= max_locked_jobs;
  return why && why->code() == errc::conflict;
}

/// Runs the batches of one pruning. The actor runs one batch at a time.
struct prune_task {
  /// @returns when the next batch is due.
  time_point run(connection& database, const service_settings& settings) {
    pace.begin_batch(database);
    const auto batch = prune_batch(database, pace);
    const auto pause = pace.end_batch(
      batch.transform([](const pruned_batch& done) { return done.is_full; }),
      interval);
    conflicts = has_prune_conflict(batch) ? conflicts + 1 : 0;
    if (conflicts > 0 && conflicts <= most_quiet_conflicts)
      return settings.clock() + 100ms;
    report(batch, settings.log);
    // A batch skips locked rows, so a short one may not be a backlog's end.
    if (batch && batch->is_full) {
      rechecks = 2;
    } else if (rechecks > 0) {
      --rechecks;
      return settings.clock() + std::max<duration>(pause / 60, 1s);
    }
    return settings.clock() + pause;
  }

  /// Logs the first error of a series. The pool reports lost connections.
  void report(const expected<pruned_batch>& batch, const log_sink& log) {
    const auto error = batch ? batch->deleted.why : batch.error();
    if (error && error->is_session_lost())
      return;
    if (std::exchange(is_failing, error.has_value()) || !error)
      return;
    log_entry entry{
      .level = log_level::warning,
      .text = subject + " could not be deleted; the service keeps trying",
      .fields = {{"queue", queue}, {"error", error->message()}}};
    if (batch && !batch->deleted.rejected.empty())
      entry.fields.emplace_back("id", id_text(batch->deleted.rejected[0].id));
    log(entry);
  }

  std::string subject;
  std::string queue;
  duration interval;
  std::function<expected<pruned_batch>(connection&, store::prune_pace&)>
    prune_batch;
  store::prune_pace pace{};
  bool is_failing = false;
  std::uint32_t conflicts = 0; ///< in a row
  std::uint32_t rechecks = 0;  ///< left after a backlog
};

pruned_batch to_pruned_batch(bool is_full) {
  return {.deleted = {}, .is_full = is_full};
}

prune_task job_prune_task(finished_jobs jobs, const subscription& queue,
                          const clock_source& clock) {
  auto batch = [jobs = std::move(jobs),
                clock](connection& database, store::prune_pace& pace) mutable {
    return jobs.prune_batch(database, clock(), pace);
  };
  return {
    .subject = "finished jobs",
    .queue = queue.name,
    .interval = std::clamp<duration>(*queue.settings.keep_finished, 1s, 1min),
    .prune_batch = std::move(batch)};
}

prune_task reply_prune_task(const dialect& sql, const subscription& queue,
                            const clock_source& clock) {
  auto batch = [&sql, table = queue.description.name(), clock,
                position = time_point{}](connection& database,
                                         store::prune_pace&) mutable {
    return store::prune_replies({database, sql, table}, position, clock())
      .transform(to_pruned_batch);
  };
  return {.subject = "old replies",
          .queue = queue.name,
          .interval = 30s,
          .prune_batch = std::move(batch)};
}

prune_task rate_prune_task(const dialect& sql, const subscription& queue) {
  auto batch = [&sql, table = queue.description.name(),
                rates = store::rate_pruning{}](
                 connection& database, store::prune_pace& pace) mutable {
    return rates.prune_batch({database, sql, table}, pace)
      .transform(to_pruned_batch);
  };
  return {.subject = "idle rows of inbox_rates",
          .queue = queue.name,
          .interval = 10s,
          .prune_batch = std::move(batch)};
}

} // namespace

expected<void> plan_pruning(periodic_part& part, const queue_set& queues,
                            const service_settings& settings) {
  const auto add = [&](const subscription& queue, prune_task pruning) {
    part.add(queue, [shared = std::make_shared<prune_task>(std::move(pruning)),
                     settings](connection& database) {
      return shared->run(database, settings);
    });
  };
  std::set<std::string> reply_tables;
  std::set<std::string> rate_tables;
  for (const auto& declared : queues.declared().all()) {
    const auto& queue = declared.queue;
    const auto& sql = queues.writer()->sql();
    const auto table = queue.description.name().qualified();
    if ((queue.runs_workflows || is_standard_table(queue.description))
        && reply_tables.insert(table).second)
      add(queue, reply_prune_task(sql, queue, settings.clock));
    if (queue.settings.most_a_minute && rate_tables.insert(table).second)
      add(queue, rate_prune_task(sql, queue));
    if (!queue.settings.keep_finished)
      continue;
    auto jobs = inbox::check(queue).and_then(
      [&] { return finished_jobs::make(sql, queue); });
    if (!jobs)
      return std::unexpected(std::move(jobs.error()));
    add(queue, job_prune_task(std::move(*jobs), queue, settings.clock));
  }
  return {};
}

} // namespace inbox::actors
