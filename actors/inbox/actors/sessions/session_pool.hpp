#pragma once

#include <atomic>
#include <mutex>
#include <string>
#include <vector>

#include "inbox/actors/runtime/supervision.hpp"
#include "inbox/actors/sessions/parked_connections.hpp"
#include "inbox/actors/sessions/session.hpp"
#include "inbox/values/log.hpp"

namespace inbox::actors {

/// What a pool shares with other threads, such as its metrics for
/// `service::snapshot`. Thread-safe.
class pool_counters {
public:
  std::atomic<std::uint32_t> open{0};
  std::atomic<std::uint32_t> busy{0};
  std::atomic<std::uint64_t> lost{0};
  std::shared_ptr<live_count> live = std::make_shared<live_count>();
  std::shared_ptr<parked_connections> parking
    = std::make_shared<parked_connections>();

  /// What an operator should know of the database; see `server_facts`.
  void note(const std::vector<std::string>& notes) {
    const std::lock_guard lock{mutex_};
    notes_ = notes;
  }
  std::vector<std::string> notes() const {
    const std::lock_guard lock{mutex_};
    return notes_;
  }

  /// Why the last attempt to connect failed; nothing if it succeeded.
  void set_outage(std::optional<failure> why) {
    const std::lock_guard lock{mutex_};
    outage_ = std::move(why);
  }
  std::optional<failure> outage() const {
    const std::lock_guard lock{mutex_};
    return outage_;
  }

private:
  mutable std::mutex mutex_;
  std::optional<failure> outage_;
  std::vector<std::string> notes_;
};

/// Starts one session for a place of the pool.
using session_maker
  = std::function<session(session_place, std::shared_ptr<connection>)>;

/// Makes a connection that is not open yet.
using connection_factory = std::function<std::shared_ptr<connection>()>;

struct session_pool_settings {
  shared_database database;
  session_book::settings book;
  clock_source clock = host_now;
  log_sink log{};
  failure_sink on_death{}; ///< of the pool actor or one of its connections
  bool parks = false;      ///< whether connections are parked after a job
  /// Null if the pool serves no queues.
  std::shared_ptr<const pool_watches> watches{};
  connection_factory connect{}; ///< `database::connect` if empty
  session_maker make_session{}; ///< `spawn_session` if empty
  std::shared_ptr<pool_counters> counters = std::make_shared<pool_counters>();
};

/// Starts the pool; it opens sessions as they are asked for.
session_pool spawn_session_pool(caf::actor_system& sys,
                                session_pool_settings settings);

} // namespace inbox::actors
