#pragma once

#include <condition_variable>
#include <mutex>
#include <vector>

#include "inbox/redis/broker.hpp"
#include "inbox/redis/link.hpp"

namespace inbox::redis {

/// The connections by which a broker sends. They are opened when first needed,
/// and each is used by one thread at a time. Any thread.
class kept_links {
public:
  kept_links(address to, const broker_settings& settings);

  /// @returns `errc::connect`, `errc::login_refused`; `errc::connection_lost`
  ///          or `errc::timed_out` when nothing was published,
  ///          `errc::outcome_unknown` when it may have been.
  /// @returns how many subscribers received it.
  expected<std::size_t> publish(const outgoing& message);

  /// Whether the server can be reached and lets us in.
  /// @returns `errc::connect`, `errc::login_refused`.
  expected<void> check();

private:
  bool begin(instant until);
  expected<link> find(instant until);
  void end(expected<link> used);

  const address to_;
  const std::size_t most_;
  const duration timeout_;
  const std::size_t max_message_bytes_;
  std::mutex mutex_;
  std::condition_variable ended_;
  std::vector<link> idle_;
  std::size_t sending_ = 0; ///< threads, `most_` at most
};

} // namespace inbox::redis
