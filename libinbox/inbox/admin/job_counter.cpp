#include "inbox/admin/job_counter.hpp"

#include "inbox/admin/call.hpp"
#include "inbox/statements/bindings.hpp"
#include "inbox/store/durable/actors.hpp"
#include "inbox/store/jobs/finished_counts.hpp"
#include "inbox/table/standard_table.hpp"

namespace inbox {

namespace {

std::uint64_t& jobs_in_state(queue_stats& stats, job_state state) {
  return stats.counts[static_cast<std::size_t>(state)];
}

} // namespace

job_counter::job_counter(subscription queue, look_statements statements)
  : queue_{std::move(queue)}, statements_{std::move(statements)} {}

expected<job_counter> job_counter::make(const database& target,
                                        subscription queue) {
  return target.speaks().look(queue).transform([&](look_statements statements) {
    job_counter counter{std::move(queue), std::move(statements)};
    counter.sql_ = &target.speaks();
    if (is_standard_table(counter.queue_.description))
      counter.finished_ = std::make_shared<store::finished_counts>(
        target.speaks(), counter.queue_);
    return counter;
  });
}

const statement* job_counter::query(count_scope scope) const noexcept {
  const auto if_set = [](const std::optional<statement>& text) {
    return text ? &*text : nullptr;
  };
  switch (scope) {
    case count_scope::unfinished: return &statements_.count_unfinished;
    case count_scope::locked: return if_set(statements_.count_locked);
    case count_scope::processed: return if_set(statements_.count_processed);
    case count_scope::dead: return if_set(statements_.count_dead);
  }
  return nullptr;
}

bool job_counter::has(count_scope scope) const noexcept {
  return query(scope) != nullptr;
}

std::vector<count_scope> job_counter::scopes() const {
  std::vector all{count_scope::unfinished, count_scope::locked,
                  count_scope::processed, count_scope::dead};
  std::erase_if(all, [this](count_scope scope) { return !has(scope); });
  return all;
}

expected<queue_stats> job_counter::count(connection& link,
                                         count_scope scope) const {
  if (!has(scope))
    return refuse(errc::invalid_setting,
                  "this count does not apply to the table of queue \""
                    + queue_.name + "\"; use one of job_counter::scopes()");
  if (finished_ && scope != count_scope::unfinished)
    return finished_->refresh(link).transform([scope](auto jobs) {
      queue_stats stats;
      if (scope == count_scope::dead)
        jobs_in_state(stats, job_state::dead) = jobs.dead;
      else
        jobs_in_state(stats, job_state::processed) = jobs.processed;
      stats.discarded = scope == count_scope::dead ? 0 : jobs.discarded;
      return stats;
    });
  return execute(link, *query(scope), queue_)
    .transform([&](const execution& result) {
      auto stats = read(scope, *result.rows);
      store::count_idle_actors({link, *sql_, queue_}, stats);
      return stats;
    });
}

queue_stats job_counter::read(count_scope scope, const row_set& result) {
  if (scope == count_scope::unfinished)
    return sum_job_counts(result);
  queue_stats stats;
  if (result.size() == 0)
    return stats;
  const auto state = scope == count_scope::locked ? job_state::in_work
                     : scope == count_scope::dead ? job_state::dead
                                                  : job_state::processed;
  jobs_in_state(stats, state) = to_count(result.at(0, 0));
  if (scope == count_scope::locked)
    stats.oldest_ready_seconds = result.at(0, 1).as_real();
  return stats;
}

} // namespace inbox
