#include "inbox/actors/workers/async_line.hpp"

#include <algorithm>
#include <mutex>
#include <unordered_map>

#include "inbox/values/short_id.hpp"

namespace inbox::actors {

namespace {

/// The calls of one line. The handler's replies share it, and may outlive the
/// line.
struct async_calls {
  struct call {
    shared_delivery job;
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
    if (ends && !ended.empty())
      ends->put(ended);
  }

  std::mutex mutex;
  std::unordered_map<delivery_number, call> running;
  std::shared_ptr<call_ends> ends; ///< null once the line is closed
};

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

class async_line final : public worker_line {
public:
  async_line(std::shared_ptr<async_handler> handler, std::uint32_t concurrency,
             std::shared_ptr<call_ends> ends)
    : handler_{std::move(handler)}, concurrency_{concurrency} {
    calls_->ends = std::move(ends);
  }
  ~async_line() override { close(); }

  std::uint32_t room(std::uint32_t) const override {
    return concurrency_ - std::min(concurrency_, running());
  }

  void run(std::vector<shared_delivery> jobs) override {
    {
      const std::lock_guard lock{calls_->mutex};
      for (const auto& job : jobs)
        calls_->running[job->number()] = {.job = job};
    }
    handler_->start(std::move(jobs), reply_);
  }

  void on_end(delivery_number number) override {
    const std::lock_guard lock{calls_->mutex};
    calls_->running.erase(number);
    rate_.add(1, std::chrono::steady_clock::now());
  }

  std::uint32_t pace(duration within) const override {
    const std::lock_guard lock{calls_->mutex};
    return rate_.within(within, std::chrono::steady_clock::now());
  }

  std::uint32_t running() const override {
    const std::lock_guard lock{calls_->mutex};
    return static_cast<std::uint32_t>(calls_->running.size());
  }

  bool runs(delivery_number number) const override {
    const std::lock_guard lock{calls_->mutex};
    return calls_->running.contains(number);
  }

  delivery_number find(std::string_view id) const override {
    const std::lock_guard lock{calls_->mutex};
    for (const auto& [number, call] : calls_->running)
      if (short_id(call.job->id()) == id)
        return number;
    return 0;
  }

  void stop(delivery_number number, stop_reason why) override {
    std::unique_lock lock{calls_->mutex};
    const auto at = calls_->running.find(number);
    if (at == calls_->running.end() || at->second.is_answered)
      return;
    // After a timeout the handler may run the job again, so later reasons
    // count.
    auto& asked = at->second.asked;
    if (asked != stop_reason::none && asked != stop_reason::timed_out)
      return;
    asked = why;
    const auto job = at->second.job;
    lock.unlock();
    handler_->stop(job, why);
  }

  void stop_all(stop_reason why) override {
    for (const auto& job : unanswered())
      stop(job->number(), why);
  }

  std::vector<shared_delivery> abandon() override {
    auto jobs = unanswered();
    std::vector<async_answer> answers;
    for (const auto& job : jobs)
      answers.push_back(
        {.job = job->number(), .answer = left_alone(*job).answer});
    calls_->answer(std::move(answers));
    return jobs;
  }

  void close() override {
    const std::lock_guard lock{calls_->mutex};
    calls_->ends.reset();
  }

private:
  std::vector<shared_delivery> unanswered() const {
    const std::lock_guard lock{calls_->mutex};
    std::vector<shared_delivery> jobs;
    for (const auto& [number, call] : calls_->running)
      if (!call.is_answered)
        jobs.push_back(call.job);
    return jobs;
  }

  std::shared_ptr<async_handler> handler_;
  std::uint32_t concurrency_;
  std::shared_ptr<async_calls> calls_ = std::make_shared<async_calls>();
  async_reply reply_ = std::make_shared<async_reply::element_type>(
    [calls = calls_](std::vector<async_answer> answers) {
      calls->answer(std::move(answers));
    });
  completion_rate rate_; ///< guarded by the mutex of `calls_`
};

} // namespace

std::shared_ptr<worker_line>
make_async_line(std::shared_ptr<async_handler> handler,
                std::uint32_t concurrency, std::shared_ptr<call_ends> ends) {
  return std::make_shared<async_line>(std::move(handler), concurrency,
                                      std::move(ends));
}

} // namespace inbox::actors

namespace inbox {

remote_workers async_workers(std::shared_ptr<async_handler> handler) {
  return {.open = {}, .handler = std::move(handler)};
}

} // namespace inbox
