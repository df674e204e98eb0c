#include "inbox/durable/request_offer.hpp"

#include "inbox/store/durable/actor_messages.hpp"
#include "inbox/values/trace.hpp"

namespace inbox {

void request_offer::add(const job_signal& request) {
  requests_.push_back(
    {.json = request.json,
     .key = request.message_key.value_or(""),
     .stamp = {.sent_at = host_now(), .trace = trace_scope::copy()}});
}

request_offer::withdrawal request_offer::withdraw() {
  const std::scoped_lock lock{mutex_};
  if (is_sealed_)
    return withdrawal::too_late;
  is_withdrawn_ = true;
  done_ = nullptr;
  return has_started_ ? withdrawal::running : withdrawal::unstarted;
}

bool request_offer::is_withdrawn() const {
  const std::scoped_lock lock{mutex_};
  return is_withdrawn_;
}

bool request_offer::start() {
  const std::scoped_lock lock{mutex_};
  has_started_ = has_started_ || !is_withdrawn_;
  return has_started_;
}

bool request_offer::seal() {
  const std::scoped_lock lock{mutex_};
  is_sealed_ = true;
  return is_withdrawn_;
}

void request_offer::finish(result outcome) {
  std::unique_lock lock{mutex_};
  is_sealed_ = true;
  const auto done = std::exchange(done_, nullptr);
  lock.unlock();
  outcome.replies.resize(requests_.size());
  if (done)
    done(std::move(outcome));
}

void make_late(job_signal& request) {
  request.message_key = store::late_key(request.message_key.value_or(""));
  store::mark_awaited(request);
}

} // namespace inbox
