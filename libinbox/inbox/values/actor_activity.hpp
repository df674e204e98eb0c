#pragma once

#include <map>
#include <string>
#include <vector>

#include "inbox/values/time.hpp"

namespace inbox {

/// A message whose handler has run for 30 seconds, or for its queue's `timeout`
/// if that is shorter.
struct hanging_message {
  std::string key{};  ///< of its actor, as the program writes it
  std::string job{};  ///< the id of that actor's job
  std::string name{}; ///< its `message_name`
  /// Its number in the mailbox. It is negative for a timer or a time-out, and
  /// zero for a request that has skipped the mailbox.
  std::int64_t number = 0;
  std::string request_key{}; ///< identifies such a request
  duration running_for{};    ///< when its process last reported it
  std::string process{};     ///< "HOST, pid 17"; set by `admin`
  /// The actor no longer has the message, so the handler cannot commit. It
  /// blocks a worker until it returns or its process restarts. Set by `admin`.
  bool is_abandoned = false;
};

/// What the durable actors of one queue are doing in one process.
struct actor_activity {
  double messages_per_second = 0; ///< in the last few seconds
  /// The busiest keys, and about how many messages each had in the last minute.
  std::map<std::string, std::uint64_t> busiest{};
  std::vector<hanging_message> hanging{}; ///< the oldest first
};

} // namespace inbox
