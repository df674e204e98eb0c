#include "inbox/actors/notify/ended_jobs.hpp"

#include <atomic>
#include <mutex>

#include "inbox/store/durable/actor_messages.hpp"
#include "inbox/store/mail/signal_statements.hpp"

namespace inbox::actors {

namespace {

template <class Event>
struct listener_registry {
  /// Never destroyed, because a service may be a global object.
  static listener_registry& instance() {
    static auto* const all = new listener_registry;
    return *all;
  }

  std::atomic<std::size_t> count{0};
  std::mutex mutex;
  typename queue_listener<Event>::listeners by_queue;
};

} // namespace

template <class Event>
queue_listener<Event>::queue_listener(std::string queue, listener on_event) {
  auto& all = listener_registry<Event>::instance();
  const std::lock_guard lock{all.mutex};
  entry_ = all.by_queue.emplace(std::move(queue), std::move(on_event));
  ++all.count;
}

template <class Event>
queue_listener<Event>::~queue_listener() {
  auto& all = listener_registry<Event>::instance();
  const std::lock_guard lock{all.mutex};
  all.by_queue.erase(entry_);
  --all.count;
}

template <class Event>
void queue_listener<Event>::report(const std::string& queue,
                                   const Event& event) {
  auto& all = listener_registry<Event>::instance();
  if (all.count == 0)
    return;
  const std::lock_guard lock{all.mutex};
  for (auto [at, end] = all.by_queue.equal_range(queue); at != end; ++at)
    at->second(event);
}

template <class Event>
bool queue_listener<Event>::exists(const std::string& queue) {
  auto& all = listener_registry<Event>::instance();
  const std::lock_guard lock{all.mutex};
  return all.by_queue.contains(queue);
}

template class queue_listener<value>;
template class queue_listener<committed_replies>;
template class queue_listener<local_offer>;

bool may_be_direct(const subscription& queue, const job_signal& request) {
  return store::is_for_actor(queue, request) && local_server::exists(queue.name)
         && check_signal(queue.description, request).has_value();
}

bool offer_locally(const database* source, const subscription& queue,
                   const shared_offer& requests) {
  bool is_taken = false;
  local_server::report(queue.name, {.source = source,
                                    .queue = queue,
                                    .requests = requests,
                                    .is_taken = is_taken});
  return is_taken;
}

} // namespace inbox::actors
