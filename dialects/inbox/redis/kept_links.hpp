#pragma once

#include <semaphore>

#include "inbox/redis/broker.hpp"
#include "inbox/redis/link.hpp"
#include "inbox/transport/detail/idle_connections.hpp"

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
  expected<std::size_t> send(const outgoing& message, std::string_view octets,
                             instant until);

  const address to_;
  const duration timeout_;
  const std::size_t max_message_bytes_;
  std::counting_semaphore<> free_; ///< connections that no thread is using
  inbox::detail::idle_connections<link> idle_;
};

} // namespace inbox::redis
