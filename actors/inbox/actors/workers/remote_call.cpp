#include "inbox/actors/workers/remote_call.hpp"

#include <stop_token>

#include "inbox/delivery/argument.hpp"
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
  std::unique_lock lock{mutex_};
  const auto workers = line_;
  if (!workers)
    return refuse(errc::interrupted, "the service has stopped");
  auto answer = waiting_[number].get_future();
  lock.unlock();
  const auto* trace = trace_scope::here();
  // An `async_handler` is the user's code.
  const auto fail_if_thrown = [&](const auto& call_line) {
    try {
      call_line();
    } catch (...) {
      std::vector<call_end> failed{
        {.delivery = number, .answer = inbox::detail::handler_threw()}};
      on_answers(failed);
    }
  };
  fail_if_thrown([&] {
    workers->run(
      {std::make_shared<const delivery>(trace ? job.with_trace(*trace) : job)});
  });
  {
    const std::stop_callback forward{
      about.stopping(),
      [&] { fail_if_thrown([&] { workers->stop(number, about.why()); }); }};
    answer.wait();
  }
  workers->on_end(number);
  return answer.get();
}

void remote_calls::on_answers(std::vector<call_end>& answers) {
  const std::lock_guard lock{mutex_};
  for (auto& end : answers)
    if (const auto call = waiting_.extract(end.delivery))
      call.mapped().set_value(std::move(end.answer));
}

void remote_calls::close() {
  ends_->close();
  std::shared_ptr<worker_line> closed; // destroyed after the lock is released
  const std::lock_guard lock{mutex_};
  std::swap(closed, line_);
  for (auto& [number, call] : std::exchange(waiting_, {}))
    call.set_value(refuse(errc::interrupted, "the handler did not stop"));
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
