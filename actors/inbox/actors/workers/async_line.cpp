#include "inbox/actors/workers/async_line.hpp"

#include <algorithm>
#include <deque>
#include <mutex>
#include <unordered_map>

#include "inbox/actors/workers/call_path.hpp"

namespace inbox::actors {

/// Measures how many jobs end in a given time.
class completion_rate {
public:
  void add(std::uint32_t jobs, instant now) {
    count_ += jobs;
    if (now - since_ < window)
      return;
    per_second_ = count_ / std::chrono::duration<double>{now - since_}.count();
    count_ = 0;
    since_ = now;
  }

  std::uint32_t within(duration span, instant now) const {
    if (now - since_ > 5 * window)
      return 0;
    return static_cast<std::uint32_t>(
      per_second_ * std::chrono::duration<double>{span}.count());
  }

private:
  static constexpr duration window = 20ms;

  instant since_;
  std::uint32_t count_ = 0;
  double per_second_ = 0;
};

struct async_line::state {
  struct call {
    shared_delivery job;
    instant since;
    stop_reason asked = stop_reason::none;
    bool is_answered = false;
  };

  void answer(std::vector<async_answer> answers) {
    std::vector<call_end> ended;
    ended.reserve(answers.size());
    const std::lock_guard lock{mutex};
    for (auto& [number, answer] : answers)
      if (const auto at = running.find(number);
          at != running.end() && !std::exchange(at->second.is_answered, true))
        ended.push_back({.delivery = number,
                         .answer = std::move(answer),
                         .asked = at->second.asked});
    if (!ends || (ended.empty() && !answers.empty()))
      return;
    if (start_ahead) {
      in_flight -= ended.size();
      start_waiting();
    }
    const auto enough = waiting.empty() || is_draining ? 1 : gathered;
    ends->put(ended, answers.empty() ? 0 : enough);
  }

  /// Answers for a job that is too late to start. @returns whether it is.
  bool turn_away(const delivery& job) const {
    if (!path || !path->has_expired(job))
      return false;
    ends->put({.delivery = job.number(),
               .answer = too_late_to_start(),
               .asked = stop_reason::none});
    return true;
  }

  void add(const shared_delivery& job) {
    running[job->number()] = {.job = job,
                              .since = path ? path->on_start(*job)
                                            : std::chrono::steady_clock::now()};
  }

  /// Runs under the mutex, so that a stop cannot overtake its job.
  void start_waiting() {
    std::vector<shared_delivery> jobs;
    for (; !is_draining && in_flight < concurrency && !waiting.empty();
         waiting.pop_front()) {
      if (turn_away(*waiting.front()))
        continue;
      add(jobs.emplace_back(std::move(waiting.front())));
      ++in_flight;
    }
    if (!jobs.empty())
      start_ahead(std::move(jobs));
  }

  std::mutex mutex;
  std::unordered_map<delivery_number, call> running;
  std::shared_ptr<call_ends> ends; ///< null once the line is closed
  completion_rate rate;
  /// The clock of `rate`.
  std::function<instant()> now = [] { return instant::clock::now(); };
  std::uint32_t concurrency = 0;
  std::shared_ptr<const call_path> path; ///< may be null
  // The rest is used only after `queue_ahead`.
  std::function<void(std::vector<shared_delivery>)> start_ahead;
  std::deque<shared_delivery> waiting;
  std::size_t in_flight = 0;
  std::size_t gathered = 1; ///< answers that wake the supervisor
  bool is_draining = false;
};

async_line::async_line(std::shared_ptr<async_handler> handler,
                       std::uint32_t concurrency,
                       std::shared_ptr<call_ends> ends)
  : handler_{std::move(handler)},
    process_{dynamic_cast<process_handler*>(handler_.get())},
    calls_{std::make_shared<state>()},
    reply_{std::make_shared<async_reply::element_type>(
      std::bind_front(&state::answer, calls_))} {
  calls_->ends = std::move(ends);
  calls_->concurrency = concurrency;
  if (process_ != nullptr)
    process_->report_readiness(reply_);
}

void async_line::queue_ahead(std::function<instant()> now) {
  calls_->now = std::move(now);
  calls_->start_ahead = [this](std::vector<shared_delivery> jobs) {
    handler_->start(std::move(jobs), reply_);
  };
}

void async_line::record_in(std::shared_ptr<const call_path> path) {
  calls_->path = std::move(path);
}

std::uint32_t async_line::room(std::uint32_t line) const {
  const std::lock_guard lock{calls_->mutex};
  const std::size_t most = calls_->concurrency
                           + (calls_->start_ahead ? line : 0);
  const auto taken = calls_->running.size() + calls_->waiting.size();
  return static_cast<std::uint32_t>(most - std::min(most, taken));
}

std::uint32_t async_line::idle() const {
  return process_ == nullptr || process_->is_ready() ? room(0) : 0;
}

void async_line::run(std::vector<shared_delivery> jobs) {
  std::unique_lock lock{calls_->mutex};
  if (calls_->start_ahead) {
    std::ranges::move(jobs, std::back_inserter(calls_->waiting));
    return calls_->start_waiting();
  }
  std::erase_if(jobs, [this](auto& job) { return calls_->turn_away(*job); });
  if (jobs.empty())
    return;
  for (const auto& job : jobs)
    calls_->add(job);
  lock.unlock();
  handler_->start(std::move(jobs), reply_);
}

void async_line::on_end(delivery_number number) {
  const std::lock_guard lock{calls_->mutex};
  if (const auto call = calls_->running.extract(number); call && calls_->path)
    calls_->path->on_end(call.mapped().since);
  calls_->rate.add(1, calls_->now());
}

std::uint32_t async_line::pace(duration within) const {
  const std::lock_guard lock{calls_->mutex};
  return calls_->rate.within(within, calls_->now());
}

/// Answers are held back only after this has returned true, because the
/// supervisor then collects them by a timer.
bool async_line::gathers() const {
  const std::lock_guard lock{calls_->mutex};
  if (!calls_->start_ahead || !calls_->ends)
    return false;
  const auto quick = calls_->rate.within(500us, calls_->now());
  calls_->gathered = calls_->waiting.empty() ? 1 : std::max(quick, 1U);
  return calls_->gathered > 1 || calls_->ends->has_untold();
}

std::vector<delivery_number> async_line::take_back() {
  const std::lock_guard lock{calls_->mutex};
  std::vector<delivery_number> numbers;
  for (const auto& job : std::exchange(calls_->waiting, {}))
    numbers.push_back(job->number());
  return numbers;
}

std::vector<shared_delivery> async_line::running_jobs() const {
  const std::lock_guard lock{calls_->mutex};
  std::vector<shared_delivery> jobs;
  for (const auto& [number, call] : calls_->running)
    jobs.push_back(call.job);
  return jobs;
}

void async_line::stop(delivery_number number, stop_reason why) {
  std::unique_lock lock{calls_->mutex};
  const auto at = calls_->running.find(number);
  if (at == calls_->running.end() || at->second.is_answered)
    return;
  // After a timeout the handler may run the job again, so later reasons count.
  auto& asked = at->second.asked;
  if (asked != stop_reason::none && asked != stop_reason::timed_out)
    return;
  asked = why;
  const auto job = at->second.job;
  lock.unlock();
  handler_->stop(job, why);
}

void async_line::stop_all(stop_reason why) {
  for (const auto& job : unanswered())
    stop(job->number(), why);
}

std::vector<shared_delivery> async_line::abandon() {
  auto jobs = unanswered();
  std::vector<async_answer> answers;
  for (const auto& job : jobs)
    answers.push_back(
      {.job = job->number(), .answer = left_alone(*job).answer});
  calls_->answer(std::move(answers));
  return jobs;
}

void async_line::drain() {
  const std::lock_guard lock{calls_->mutex};
  calls_->is_draining = true;
}

void async_line::close() {
  const std::lock_guard lock{calls_->mutex};
  calls_->ends.reset();
  calls_->path.reset();
  calls_->waiting.clear();
}

std::vector<shared_delivery>
async_line::unanswered(std::optional<instant> by) const {
  const std::lock_guard lock{calls_->mutex};
  std::vector<shared_delivery> jobs;
  for (const auto& [number, call] : calls_->running)
    if (!call.is_answered
        && (!by || (call.since <= *by && call.asked == stop_reason::none)))
      jobs.push_back(call.job);
  return jobs;
}

} // namespace inbox::actors

namespace inbox {

remote_workers async_workers(std::shared_ptr<async_handler> handler) {
  return {.open = {}, .handler = std::move(handler)};
}

} // namespace inbox
