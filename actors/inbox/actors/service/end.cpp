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
                      duration drain_timeout,
                      std::function<actors::drain_stage()> stage) {
  const std::lock_guard lock{mutex_};
  longest_drain_ = std::max(longest_drain_, drain_timeout);
  queues_.push_back(std::move(s));
  handlers_.push_back(std::move(handlers));
  order_.add(std::move(stage));
  if (draining_)
    drain_next_queues(true);
}

void service_end::drain_next_queues(bool takes_all) {
  if (queues_.empty()) // after `forget`
    return;
  for (const auto queue : order_.advance(takes_all)) {
    actors::tell_anonymously(queues_[queue], actors::drain_work{});
    // Until that message is read, workers would go on with further rows.
    if (const auto working = handlers_[queue].lock())
      working->drain();
  }
}

void service_end::drain(bool at_once) {
  const std::lock_guard lock{mutex_};
  const bool was_draining = std::exchange(draining_, true);
  drain_next_queues(at_once);
  // A later stage gets no time of its own.
  for (std::size_t at = 0; at < queues_.size(); ++at)
    if (at_once)
      actors::tell_anonymously(queues_[at], actors::drain_work{true});
    else if (!was_draining && !order_.is_draining(at))
      actors::tell_anonymously_after(queues_[at], longest_drain_,
                                     actors::drain_work{true});
  for (const auto& notify : std::exchange(on_draining_, {}))
    notify();
  changed_.notify_all();
}

void service_end::drain_from(std::size_t queue) {
  {
    const std::scoped_lock lock{mutex_};
    order_.put_first(queue);
  }
  drain(false);
}

void service_end::on_queue_end(std::size_t queue, std::optional<failure> why) {
  const std::lock_guard lock{mutex_};
  ++ended_;
  order_.on_end(queue);
  if (draining_)
    drain_next_queues(false);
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

bool service_end::wait(std::optional<duration> at_most) {
  std::unique_lock lock{mutex_};
  const auto over = [&] { return draining_ || have_queues_ended(); };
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
