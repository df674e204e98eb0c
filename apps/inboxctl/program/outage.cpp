#include "program/outage.hpp"

#include <utility>

namespace inboxctl {

using inbox::log_level;

namespace {

constexpr std::chrono::seconds between_tries{1};

} // namespace

bool outage::may_start(const std::stop_token& stop) {
  std::unique_lock lock{guard_};
  if (!next_)
    return true;
  const auto due = *next_;
  changed_.wait_until(lock, stop, due, [this] { return !next_; });
  if (!next_)
    return true;
  // The first to wake tries for all that waited with it.
  if (stop.stop_requested() || *next_ != due)
    return false;
  next_ = steady::now() + between_tries;
  return true;
}

void outage::begin(const std::string& queue, const std::string& why) {
  {
    std::lock_guard lock{guard_};
    if (std::exchange(next_, steady::now() + between_tries))
      return;
  }
  log_({log_level::error,
        why + "; jobs keep their attempts and wait until " + words_.until,
        {{"queue", queue}}});
}

void outage::end(const std::string& queue) {
  {
    std::lock_guard lock{guard_};
    if (!std::exchange(next_, std::nullopt))
      return;
  }
  changed_.notify_all();
  log_({log_level::info, words_.over, {{"queue", queue}}});
}

bool outage::lasts() const {
  std::lock_guard lock{guard_};
  return next_.has_value();
}

} // namespace inboxctl
