// Who wakes a service's queues: the listener, the lookout, or the application.
#include "inbox/actors/service/body.hpp"

namespace inbox {

expected<actors::wake_list> service::body::announced(
  const std::vector<shared_statements>& statements) const {
  actors::wake_list queues;
  if (!over_.listen_notify)
    return queues;
  for (const auto& s : statements) {
    auto channel = (*over_.to)->speaks().channel(s->description());
    if (!channel)
      return tl::make_unexpected(
        std::move(channel.error()).in_subscription(s->of().name));
    const bool grouped = s->description().has(column_role::group);
    queues.add(std::move(*channel),
               grouped ? std::optional{s->of().group()} : std::nullopt);
  }
  return queues;
}

void service::body::listen(actors::wake_list queues) {
  const std::lock_guard lock{mutex_};
  actors::listener_settings how;
  how.database = *over_.to;
  how.channels = std::move(queues);
  how.clock = settings_.clock;
  how.own = announcer_->own();
  how.log = settings_.log;
  how.posts = controls_->posts();
  for (const auto& q : running_) {
    how.queues.push_back(q->notified());
    if (auto rows = q->awaited())
      how.posts.push_back(std::move(*rows));
  }
  listener_ = std::make_unique<actors::listener>(system_, std::move(how));
}

/// A lookout pays where one trip does the work of two. So it takes the look for
/// pauses and the queues that poll no more often, or nobody.
void service::body::look_out() {
  auto posts = controls_->posts();
  const auto for_pauses = posts.size();
  for (const auto& q : running_)
    if (auto rows = q->awaited();
        rows && rows->interval >= settings_.control_interval)
      posts.push_back(std::move(*rows));
  if (for_pauses > 0 && posts.size() > for_pauses)
    actors::look_out_by(pool_, std::move(posts), settings_.clock);
}

void service::body::wake(std::string_view queue) const {
  const std::lock_guard lock{mutex_};
  for (const auto& q : running_)
    if (queue.empty() || q->of().name == queue)
      q->wake();
  if (queue.empty() && slots_)
    slots_->wake();
}

/// Out of the lock, since it may wait for the connection's end.
void service::body::stop_listening() {
  std::unique_ptr<actors::listener> ended; // destroyed after the lock
  const std::lock_guard lock{mutex_};
  std::swap(ended, listener_);
}

} // namespace inbox
