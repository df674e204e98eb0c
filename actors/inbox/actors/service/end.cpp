#include "inbox/actors/service/end.hpp"

#include <utility>

namespace inbox {

namespace {

/// Time a stopping service gives its last settlements beyond the handlers'.
constexpr duration settle_margin = 10s;

/// Time that settlements get beyond the grace once an actor has died.
constexpr duration abort_margin = 1s;

} // namespace

void service_end::add(actors::supervisor s,
                      std::weak_ptr<actors::workers> handlers,
                      duration drain_timeout) {
  const std::lock_guard lock{mutex_};
  longest_drain_ = std::max(longest_drain_, drain_timeout);
  if (draining_)
    actors::tell_anonymously(s, actors::drain_work{});
  queues_.push_back(std::move(s));
  handlers_.push_back(std::move(handlers));
}

void service_end::drain(bool at_once) {
  const std::lock_guard lock{mutex_};
  draining_ = true;
  for (const auto& q : queues_)
    actors::tell_anonymously(q, actors::drain_work{at_once});
  // Until those messages are read, workers would go on with further rows.
  for (const auto& h : handlers_)
    if (const auto working = h.lock())
      working->drain();
  for (const auto& notify : std::exchange(on_draining_, {}))
    notify();
  changed_.notify_all();
}

void service_end::on_queue_end(std::optional<failure> why) {
  const std::lock_guard lock{mutex_};
  ++ended_;
  if (why && !stopped_by_)
    stopped_by_ = std::move(why);
  changed_.notify_all();
}

void service_end::stop_by(failure why) {
  {
    const std::lock_guard lock{mutex_};
    if (!stopped_by_)
      stopped_by_ = std::move(why);
  }
  drain(false);
}

void service_end::abort(failure why) {
  std::vector<std::weak_ptr<actors::workers>> handlers;
  {
    const std::lock_guard lock{mutex_};
    if (!stopped_by_)
      stopped_by_ = std::move(why);
    is_aborted_ = true;
    handlers = handlers_;
    for (const auto& notify : std::exchange(on_abort_, {}))
      notify(grace_ + abort_margin);
  }
  drain(true);
  // The actor that died may be the supervisor, which would do this.
  for (const auto& weak : handlers)
    if (const auto running = weak.lock())
      running->stop_all(stop_reason::draining);
}

void service_end::when_draining(std::function<void()> notify) {
  const std::lock_guard lock{mutex_};
  if (draining_)
    notify();
  else
    on_draining_.push_back(std::move(notify));
}

void service_end::when_aborted(std::function<void(duration)> notify) {
  const std::lock_guard lock{mutex_};
  if (is_aborted_)
    notify(grace_ + abort_margin);
  else
    on_abort_.push_back(std::move(notify));
}

bool service_end::have_queues_ended() const {
  // A service without queues ends when somebody drains it.
  return ended_ == queues_.size() && (draining_ || ended_ > 0);
}

bool service_end::wait_for_queues() {
  std::unique_lock lock{mutex_};
  const auto ended = [this] { return have_queues_ended(); };
  changed_.wait_for(lock, longest_drain_ + grace_ + settle_margin,
                    [&] { return is_aborted_ || ended(); });
  return is_aborted_ ? changed_.wait_for(lock, grace_ + abort_margin, ended)
                     : ended();
}

bool service_end::wait(std::optional<duration> at_most, bool or_draining) {
  std::unique_lock lock{mutex_};
  const auto over = [&] {
    return (or_draining && draining_) || have_queues_ended();
  };
  if (at_most)
    return changed_.wait_for(lock, *at_most, over);
  changed_.wait(lock, over);
  return true;
}

std::optional<failure> service_end::stopped_by() const {
  const std::lock_guard lock{mutex_};
  return stopped_by_;
}

void service_end::forget() {
  std::vector<actors::supervisor> gone;
  const std::lock_guard lock{mutex_};
  std::swap(gone, queues_);
  handlers_.clear();
  on_abort_.clear();
}

} // namespace inbox
