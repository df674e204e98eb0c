#include "inbox/actors/service/pruner.hpp"

#include <set>

#include "inbox/store/finished_jobs.hpp"
#include "inbox/store/replies.hpp"

namespace inbox::actors {

namespace {

/// Prunes one queue. The actor runs one batch at a time.
class prune_task {
public:
  prune_task(finished_jobs jobs, const service_settings& settings)
    : jobs_{std::move(jobs)}, clock_{settings.clock}, log_{settings.log} {}

  /// @returns when the next batch is due.
  time_point run(connection& database) {
    const auto begun = std::chrono::steady_clock::now();
    const auto batch = jobs_.prune_batch(database, clock_());
    const auto elapsed = std::chrono::ceil<duration>(
      std::chrono::steady_clock::now() - begun);
    report(batch ? batch->deleted.why : batch.error());
    return clock_() + jobs_.pause_after(batch && batch->is_full, elapsed);
  }

private:
  /// Logs the first error of a series. The pool reports lost connections.
  void report(const std::optional<failure>& error) {
    if (error && error->is_session_lost())
      return;
    if (!std::exchange(is_failing_, error.has_value()) && error)
      log_({.level = log_level::warning,
            .text = "finished jobs could not be deleted; the service keeps "
                    "trying",
            .fields = {{"queue", jobs_.queue().name},
                       {"error", error->message()}}});
  }

  finished_jobs jobs_;
  clock_source clock_;
  log_sink log_;
  bool is_failing_ = false;
};

/// Prunes the replies beside one table.
struct reply_prune_task {
  time_point operator()(connection& database) {
    const auto has_more = store::prune_replies({database, *sql, table},
                                               position, clock());
    if (!std::exchange(is_failing, !has_more) && !has_more)
      log({.level = log_level::warning,
           .text = "old replies could not be deleted; the service keeps trying",
           .fields = {{"error", has_more.error().message()}}});
    return clock() + (has_more == true ? duration{10ms} : duration{30s});
  }

  const dialect* sql;
  table_name table;
  clock_source clock;
  log_sink log;
  time_point position{};
  bool is_failing = false;
};

} // namespace

expected<void> pruner::check() {
  tasks_.clear();
  std::set<std::string> workflow_tables;
  for (const auto& declared : queues_.declared().all()) {
    const auto& table = declared.queue.description.name();
    if (declared.queue.runs_workflows
        && workflow_tables.insert(table.qualified()).second)
      tasks_.push_back(
        {.next = context_.settings.clock(),
         .run = [task = std::make_shared<reply_prune_task>(reply_prune_task{
                   .sql = &queues_.writer()->sql(),
                   .table = table,
                   .clock = context_.settings.clock,
                   .log = context_.settings.log})](connection& database) {
           return (*task)(database);
         }});
    if (!declared.queue.settings.keep_finished)
      continue;
    auto jobs = inbox::check(declared.queue).and_then([&] {
      return finished_jobs::make(queues_.writer()->sql(), declared.queue);
    });
    if (!jobs)
      return tl::make_unexpected(std::move(jobs.error()));
    auto task = std::make_shared<prune_task>(std::move(*jobs),
                                             context_.settings);
    tasks_.push_back(
      {.next = context_.settings.clock(),
       .run = [task](connection& database) { return task->run(database); }});
  }
  return {};
}

/// Pruning has its own scheduler actor, so that it never delays a schedule.
expected<void> pruner::start() {
  if (tasks_.empty())
    return {};
  // The actor would only log that it got no connection, as the pool does.
  const auto no_log = [](const log_entry&) {};
  actor_.reset(spawn_scheduler(context_.system,
                               {.schedules = std::move(tasks_),
                                .times = std::make_shared<schedule_times>(),
                                .pool = queues_.pool().actor(),
                                .clock = context_.settings.clock,
                                .log = no_log}));
  monitor_actor(actor_.get(), "pruner", context_.on_death);
  return {};
}

void pruner::drain() {
  stop_actor(actor_.get());
  actor_.reset();
}

} // namespace inbox::actors
