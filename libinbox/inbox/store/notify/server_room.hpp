#pragma once

#include <map>
#include <mutex>
#include <optional>
#include <string>

#include "inbox/values/error.hpp"
#include "inbox/values/time.hpp"

namespace inbox::store {

/// Whether a server has room for what is optional: notifications, and
/// connections such as a listener's. All pools of a process share it, because
/// they compete for the same server. Thread-safe.
class server_room {
public:
  /// A pool that still needs a connection is refused again within this time.
  static constexpr duration shortage_lifetime = 20s;

  /// @param server its `database::description`.
  [[nodiscard]] static server_room& of(const std::string& server);

  /// The server has refused a connection that the work needs.
  void on_refused(const failure& why, instant now);
  void on_opened();
  /// @returns that refusal, while optional connections have to stay closed.
  [[nodiscard]] expected<void> check_connections(instant now) const;

  /// Limits what is sent by default, because notifications commit one at
  /// a time. Probes find the jobs for which none is sent.
  [[nodiscard]] bool take_notification(const std::string& table, instant now);
  /// Pauses, because each error costs time and a line in the server's log.
  void on_notify_failure(const std::string& table, errc why, instant now);

private:
  mutable std::mutex mutex_;
  std::optional<failure> refusal_;
  instant refused_at_{};
  std::map<std::string, instant> spent_until_; ///< by table
};

} // namespace inbox::store
