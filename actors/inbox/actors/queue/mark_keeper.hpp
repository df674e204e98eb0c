#pragma once

#include "inbox/actors/sessions/periodic_job.hpp"
#include "inbox/decisions/mark_plan.hpp"
#include "inbox/store/floor_survey.hpp"

namespace inbox::actors {

/// Runs the surveys that move a queue's marks, beside its claims. It rests
/// until the queue is busy or its polls are slow; see `mark_plan`.
class mark_keeper {
public:
  struct settings {
    shared_database database;
    shared_statements statements; ///< of a queue that has marks
    std::shared_ptr<const connection_pool> pool;
    clock_source clock;
    log_sink log;
    std::function<void()> wake_claimer;
    failure_sink on_death;
  };

  mark_keeper(caf::actor_system& system, settings options);
  ~mark_keeper();
  mark_keeper(const mark_keeper&) = delete;
  mark_keeper& operator=(const mark_keeper&) = delete;

private:
  duration run(connection* database);
  expected<void> survey(connection& database);
  expected<void> find_priorities(const store::executor& tables,
                                 const claim_activity& activity);
  expected<void> move_marks(const store::executor& tables, std::uint64_t jobs);
  duration stop();
  void report(const failure& why);
  [[nodiscard]] const subscription& queue() const {
    return settings_.statements->of();
  }

  settings settings_;
  mark_plan plan_;
  store::floor_survey keys_;
  std::optional<instant::duration> round_trip_; ///< set while surveys run
  bool is_failing_ = false;
  periodic_job job_; ///< Last: it uses the others.
};

} // namespace inbox::actors
