#pragma once

#include <memory>
#include <string>

#include "inbox/actors/service.hpp"

namespace inbox {

/// Where figures and health are told. Plain data.
struct monitor_settings {
  /// Who reaches it may read all figures; it changes nothing.
  std::string address = "127.0.0.1";
  std::uint16_t port = 9188; ///< 0: any free one
  /// Count the rows of the service's tables, too: by a connection with each of
  /// its databases, for a hundredth of that one's time. In the row lock form
  /// this locks a hundred ready rows for a moment, now and then, unless the
  /// queue has `workers_by_key`: its rows in work count as ready. Of many
  /// processes that serve the same tables one is enough for it. If the service
  /// has a `connection_limit`, the counts borrow a connection of its pools.
  bool counts_rows = true;
  /// The first time so long after somebody has asked a service that has
  /// started. Counting a long queue then has had its hundredth of the time.
  duration counts_after = 30s;
  /// /health/live fails once logins have been refused for longer than this, so
  /// that a restart can supply a new password.
  duration refused_login_limit = 30s;
};

/// Tells a service's figures and health over HTTP, on threads of its own:
/// - /metrics for Prometheus: what `service::snapshot` tells and, once it has
///   started, what its tables hold;
/// - /health/live answers 200 until the service has ended by itself, and 503
///   while its logins keep being refused;
/// - /health/ready answers 200 while it takes rows into work, and 503
///   before its start, while it drains, while it has no connection to the
///   database and while the claims of any queue fail.
class monitor {
public:
  /// @param of outlives this, and may start later.
  /// @returns `errc::invalid_setting` when the address cannot be bound.
  static expected<monitor> open(const service& of, monitor_settings how = {});

  /// The other one answers nobody any more.
  monitor(monitor&&) noexcept;
  /// Stops this monitor's HTTP server, and takes over the other one's.
  monitor& operator=(monitor&&) noexcept;
  /// Stops the HTTP server and closes its port.
  ~monitor();

  /// The port that it answers at, also where any free one was asked for.
  std::uint16_t port() const noexcept;

private:
  class body;
  explicit monitor(std::unique_ptr<body> made) noexcept;
  std::unique_ptr<body> body_;
};

} // namespace inbox
