#include "inbox/actors/workers/remote_call.hpp"

#include <stop_token>

#include "inbox/values/trace.hpp"

namespace inbox::actors {

std::shared_ptr<remote_calls>
remote_calls::open(const line_factory& make_line,
                   std::function<void()> on_capacity) {
  auto calls = std::make_shared<remote_calls>();
  calls->ends_ = std::make_shared<call_ends>(call_ends::forwarder{
    [self = calls.get(),
     on_capacity = std::move(on_capacity)](std::vector<call_end>& answers) {
      if (answers.empty())
        on_capacity();
      else
        self->on_answers(answers);
    }});
  calls->line_ = make_line(calls->ends_);
  return calls;
}

handler remote_calls::as_handler() {
  return [self = shared_from_this()](const delivery& job, context& about) {
    return self->call(job, about);
  };
}

std::shared_ptr<worker_line> remote_calls::line() const {
  const std::lock_guard lock{mutex_};
  return line_;
}

std::optional<std::uint32_t> remote_calls::capacity() const {
  const auto workers = line();
  return workers ? workers->places() : 0;
}

/// The mutex is never held during a call of the line, which may answer at once.
handled remote_calls::call(const delivery& job, const context& about) {
  const auto number = job.number();
  waiting_call mine;
  std::unique_lock lock{mutex_};
  const auto workers = line_;
  if (!workers)
    return refuse(errc::interrupted, "the service has stopped");
  waiting_[number] = &mine;
  lock.unlock();
  const auto* trace = trace_scope::here();
  workers->run(
    {std::make_shared<const delivery>(trace ? job.with_trace(*trace) : job)});
  {
    const std::stop_callback forward{
      about.stopping(), [&] { workers->stop(number, about.why()); }};
    lock.lock();
    mine.answered.wait(lock, [&mine] { return mine.answer.has_value(); });
    waiting_.erase(number);
    lock.unlock();
  }
  workers->on_end(number);
  return std::move(*mine.answer);
}

void remote_calls::on_answers(std::vector<call_end>& answers) {
  const std::lock_guard lock{mutex_};
  for (auto& end : answers)
    if (const auto found = waiting_.find(end.delivery);
        found != waiting_.end() && !found->second->answer) {
      found->second->answer = std::move(end.answer);
      found->second->answered.notify_one();
    }
}

void remote_calls::close() {
  ends_->close();
  std::shared_ptr<worker_line> closed; // destroyed after the lock is released
  const std::lock_guard lock{mutex_};
  std::swap(closed, line_);
  for (const auto& [number, call] : waiting_) {
    if (!call->answer)
      call->answer = refuse(errc::interrupted, "the handler did not stop");
    call->answered.notify_one();
  }
}

std::uint32_t remote_threads::taken() const {
  return static_cast<std::uint32_t>(places_.size()) - thread_workers::room(0);
}

std::uint32_t remote_threads::room(std::uint32_t) const {
  const auto most = places().value_or(places_.size());
  return most - std::min(most, taken());
}

std::optional<std::uint32_t> remote_threads::places() const {
  const auto capacity = remote_->capacity();
  if (!capacity)
    return std::nullopt;
  return std::min(*capacity, static_cast<std::uint32_t>(places_.size()));
}

void remote_threads::run(std::vector<shared_delivery> jobs) {
  grow_to(taken() + jobs.size());
  thread_workers::run(std::move(jobs));
}

} // namespace inbox::actors
