#include "inbox/store/notify/server_room.hpp"

#include <algorithm>

namespace inbox::store {

server_room& server_room::of(const std::string& server) {
  struct registry {
    std::mutex mutex;
    std::map<std::string, server_room> servers;
  };
  // Never destroyed, because a service may be a global object.
  static auto* const all = new registry;
  const std::scoped_lock lock{all->mutex};
  return all->servers[server];
}

void server_room::on_refused(const failure& why, instant now) {
  const std::scoped_lock lock{mutex_};
  refusal_ = why;
  refused_at_ = now;
}

void server_room::on_opened() {
  const std::scoped_lock lock{mutex_};
  refusal_.reset();
}

expected<void> server_room::check_connections(instant now) const {
  const std::scoped_lock lock{mutex_};
  if (!refusal_ || now >= refused_at_ + shortage_lifetime)
    return {};
  return std::unexpected(*refusal_);
}

bool server_room::take_notification(const std::string& table, instant now) {
  constexpr duration average_gap = 10ms;
  constexpr int burst = 8;
  const std::scoped_lock lock{mutex_};
  auto& spent_until = spent_until_[table];
  const auto next = std::max(spent_until, now) + average_gap;
  if (next > now + (burst * average_gap))
    return false;
  spent_until = next;
  return true;
}

void server_room::on_notify_failure(const std::string& table, errc why,
                                    instant now) {
  const std::scoped_lock lock{mutex_};
  spent_until_[table] = now + (why == errc::busy ? 1s : 10min);
}

} // namespace inbox::store
