#include "inbox/actors/workflow/workflow_workers.hpp"

#include "inbox/commit/job_channel.hpp"

namespace inbox::actors {

struct workflow_workers::attempt {
  attempt(shared_workflows shared, shared_delivery claimed)
    : workflows{std::move(shared)},
      job{std::move(claimed)},
      about{*job, signal},
      run{start_run(*workflows, about)} {}

  shared_workflows workflows;
  shared_delivery job;
  std::shared_ptr<stop_signal> signal = std::make_shared<stop_signal>();
  instant since{};
  context about;
  std::unique_ptr<job_run> run;
};

void workflow_workers::loop(worker_place& place) {
  guard lock{mutex_};
  while (auto current = take(lock)) {
    place.rows = {current->job};
    ++busy_;
    const auto begun = last_turn_at_ = instant::clock::now();
    lock.unlock();
    advance(current);
    current.reset();
    lock.lock();
    mean_turn_ += (instant::clock::now() - begun - mean_turn_) / 8;
    --busy_;
    place.rows.clear();
  }
  leave(place);
}

/// @returns null once the team closes.
workflow_workers::shared_attempt workflow_workers::take(guard& lock) {
  shared_attempt next;
  while (!ending_ && !next) {
    if (!returned_.empty()) {
      auto unfinished = std::exchange(returned_, {});
      lock.unlock();
      unfinished.clear();
      lock.lock();
    } else if (!resumable_.empty()) {
      next = std::move(resumable_.front());
      resumable_.pop_front();
    } else if (!draining_ && !is_loading_ && !line_.empty()) {
      next = start_next(lock);
    } else {
      if (std::vector<call_end> none; committing_ > 0 && !draining_)
        ends_->put(none, 0); // `places` has grown
      changed_.wait(lock);
    }
  }
  if (!resumable_.empty() || !line_.empty())
    changed_.notify_one();
  return next;
}

/// @returns null if the job had to be loaded first, or has expired.
workflow_workers::shared_attempt workflow_workers::start_next(guard& lock) {
  // Behind slow handlers, older records would lack new signals and cancels.
  constexpr auto max_age = 100ms;
  const auto job = line_.front();
  auto loaded = loaded_.extract(job->number());
  if (loaded ? std::chrono::steady_clock::now() - loaded_at_ > max_age
             : may_be_actor(*job)) {
    load_line(lock);
    return nullptr;
  }
  line_.pop_front();
  runs_actors_ = !loaded.empty();
  if (settings_.path->has_expired(*job)) {
    ends_->put({.delivery = job->number(),
                .answer = too_late_to_start(),
                .asked = stop_reason::none});
    return nullptr;
  }
  auto next = std::make_shared<attempt>(settings_.workflows, job);
  if (loaded)
    next->run->preloaded = std::move(loaded.mapped());
  running_.emplace(job->number(), next);
  next->since = settings_.path->on_start(*job);
  return next;
}

/// The jobs stay in the line, so that they can be taken back meanwhile.
void workflow_workers::load_line(guard& lock) {
  std::vector<shared_delivery> jobs;
  for (const auto& job : line_)
    if (jobs.size() < max_loaded_actors && may_be_actor(*job))
      jobs.push_back(job);
  const auto workflows = settings_.workflows;
  is_loading_ = true;
  lock.unlock();
  auto runs = load_actors(*workflows, jobs);
  lock.lock();
  is_loading_ = false;
  loaded_.clear();
  for (const auto& job : jobs)
    loaded_[job->number()] = std::nullopt;
  for (auto& [number, run] : runs)
    loaded_[number] = std::move(run);
  loaded_at_ = std::chrono::steady_clock::now();
}

void workflow_workers::advance(const shared_attempt& current) {
  job_run::pause paused;
  settings_.path->in_scope(*current->job,
                           [&] { paused = current->run->advance(); });
  if (!paused.answer)
    return commit(*current, std::move(paused.write));
  settings_.path->on_end(current->since);
  auto answer = end_attempt(*current->job, *current->run, std::move(paused));
  const auto number = current->job->number();
  const std::lock_guard lock{mutex_};
  if (running_.erase(number) == 0)
    return;
  std::vector<call_end> ended;
  ended.push_back({.delivery = number,
                   .answer = std::move(answer),
                   .asked = current->signal->why()});
  ends_->put(ended, is_gathering_ && !loaded_.empty() ? max_loaded_actors : 1);
}

/// Quick actors that were loaded together are settled together.
bool workflow_workers::gathers() const {
  const std::lock_guard lock{mutex_};
  is_gathering_ = runs_actors_ && mean_turn_ < 1ms && line_.size() > 1;
  return is_gathering_ || ends_->has_untold();
}

void workflow_workers::commit(const attempt& current, shared_write write) {
  {
    const std::lock_guard lock{mutex_};
    ++committing_;
  }
  current.job->of().channel->submit(
    *current.job, {.all = {std::move(write)}},
    [weak = weak_from_this(),
     job = current.job->number()](expected<void> outcome) {
      if (const auto self = weak.lock())
        self->on_committed(job, std::move(outcome));
    });
}

void workflow_workers::on_committed(delivery_number job,
                                    expected<void> outcome) {
  const std::lock_guard lock{mutex_};
  --committing_;
  const auto found = running_.find(job);
  if (found == running_.end())
    return;
  found->second->run->on_committed(std::move(outcome));
  resumable_.push_back(found->second);
  if (resumable_.size() == 1)
    changed_.notify_one();
}

std::uint32_t workflow_workers::room(std::uint32_t) const {
  const std::lock_guard lock{mutex_};
  const auto taken = static_cast<std::uint32_t>(running_.size() + line_.size());
  return settings_.most_running - std::min(settings_.most_running, taken);
}

std::uint32_t workflow_workers::idle() const {
  const auto most = room(0);
  const std::lock_guard lock{mutex_};
  const auto active = running_.size()
                      - std::min<std::size_t>(running_.size(), committing_);
  const auto taken = static_cast<std::uint32_t>(active + line_.size());
  return std::min(most, settings_.threads - std::min(settings_.threads, taken));
}

/// Their steps so far are stored, and another process replays them. That costs
/// more than the return of a job that has not begun, so they wait longer.
void workflow_workers::on_stall() {
  constexpr auto longest_pause = 5s;
  const std::lock_guard lock{mutex_};
  if (busy_ < settings_.threads
      || instant::clock::now() - last_turn_at_ < longest_pause)
    return;
  for (auto& paused : std::exchange(resumable_, {})) {
    running_.erase(paused->job->number());
    ends_->put(left_alone(*paused->job));
    returned_.push_back(std::move(paused));
  }
}

/// Slow steps thus leave the other jobs to other processes. Actors get places
/// for 50 ms of work, since their rate depends on how many share a round trip.
std::optional<std::uint32_t> workflow_workers::places() const {
  const std::lock_guard lock{mutex_};
  const auto turns = runs_actors_ ? 50ms / (mean_turn_ + 100us) : 0;
  return std::min(settings_.most_running,
                  (settings_.threads * (1 + static_cast<std::uint32_t>(turns)))
                    + committing_);
}

void workflow_workers::run(std::vector<shared_delivery> jobs) {
  const std::lock_guard lock{mutex_};
  std::ranges::move(jobs, std::back_inserter(line_));
  changed_.notify_one();
}

std::vector<delivery_number> workflow_workers::take_back() {
  const std::lock_guard lock{mutex_};
  std::vector<delivery_number> all;
  for (const auto& job : std::exchange(line_, {}))
    all.push_back(job->number());
  return all;
}

void workflow_workers::drain() {
  const std::lock_guard lock{mutex_};
  draining_ = true;
}

bool workflow_workers::is_busy() const {
  const std::lock_guard lock{mutex_};
  return busy_ == settings_.threads;
}

std::vector<shared_delivery> workflow_workers::running_jobs() const {
  const std::lock_guard lock{mutex_};
  std::vector<shared_delivery> jobs;
  for (const auto& [number, current] : running_)
    jobs.push_back(current->job);
  return jobs;
}

/// Stop callbacks run without the lock.
std::vector<shared_delivery>
workflow_workers::stop_if(const std::function<bool(const attempt&)>& is_chosen,
                          stop_reason why) {
  std::vector<shared_delivery> jobs;
  std::vector<std::shared_ptr<stop_signal>> signals;
  guard lock{mutex_};
  for (const auto& [number, current] : running_)
    if (current->signal->why() == stop_reason::none && is_chosen(*current)) {
      jobs.push_back(current->job);
      signals.push_back(current->signal);
    }
  lock.unlock();
  for (const auto& signal : signals)
    signal->request(why);
  return jobs;
}

void workflow_workers::stop(delivery_number job, stop_reason why) {
  stop_if([job](const attempt& one) { return one.job->number() == job; }, why);
}

void workflow_workers::stop_all(stop_reason why) {
  stop_if([](const attempt&) { return true; }, why);
}

std::vector<shared_delivery> workflow_workers::stop_older(instant begun,
                                                          stop_reason why) {
  return stop_if([begun](const attempt& one) { return one.since <= begun; },
                 why);
}

/// The coroutines stay until `close`: their destructors are user code.
std::vector<shared_delivery> workflow_workers::abandon() {
  const std::lock_guard lock{mutex_};
  std::vector<shared_delivery> left;
  for (auto& [number, current] : std::exchange(running_, {})) {
    left.push_back(current->job);
    ends_->put(left_alone(*current->job));
    abandoned_.push_back(std::move(current));
  }
  resumable_.clear();
  return left;
}

void workflow_workers::close() {
  thread_team::close();
  abandon();
  guard lock{mutex_};
  const auto workflows = std::move(settings_.workflows);
  const auto left = std::move(abandoned_);
  const auto unfinished = std::exchange(returned_, {});
  lock.unlock();
}

} // namespace inbox::actors
