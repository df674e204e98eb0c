#pragma once

#include <string>
#include <vector>

#include "inbox/actors/counters.hpp"

namespace inbox {

/// One schedule at this moment.
struct schedule_snapshot {
  std::string name;         ///< as its settings call it, or its message's
  time_point next;          ///< its next slot, or one that is being taken
  bool is_rejected = false; ///< the slot's job, by an error that will last
};

/// What has been copied from one source since the service started.
struct ingest_snapshot {
  std::string name;             ///< as in its settings
  std::uint64_t stored = 0;     ///< messages that became jobs
  std::uint64_t duplicates = 0; ///< messages whose id was seen before
  std::uint64_t rejected = 0;   ///< messages dropped under `skip_rejected`
  std::uint64_t errors = 0;     ///< failed calls of the broker or the database
  bool is_failing = false;      ///< nothing is copied at the moment
  std::uint64_t warnings = 0; ///< that the broker has dropped messages, or may
  /// How long the broker has kept refusing logins; zero if it does not.
  duration logins_refused_for{};
};

/// The relay of one message name at this moment.
struct relay_snapshot {
  std::string name;            ///< of the outbox's messages
  bool is_available = true;    ///< false during an outage of the destination
  std::uint64_t confirmed = 0; ///< messages that the destination has stored
  std::uint64_t retried = 0;   ///< attempts that failed for one message
  std::uint64_t rejected = 0;  ///< attempts that were refused permanently
  /// How long the broker has kept refusing logins; zero if it does not.
  duration logins_refused_for{};
};

/// What a service has done, and holds at this moment.
struct service_snapshot {
  std::vector<queue_snapshot> queues; ///< in the order they were declared
  std::vector<schedule_snapshot> schedules{}; ///< likewise; none once it stops
  std::uint32_t sessions_open = 0;            ///< connections to the database
  std::uint32_t sessions_busy = 0;            ///< lent or being opened
  /// Since the start; each was opened again when needed.
  std::uint64_t sessions_lost = 0;
  duration clock_skew{}; ///< host minus database, at start
  /// Hearing of new rows as they are announced; false where the pool does not
  /// listen.
  bool listener_connected = false;
  /// It has started, is not draining, has a connection to the database, and no
  /// queue's last claim failed. No queue has a `handler_problem`.
  bool is_ready = false;
  bool has_failed = false; ///< It ended by itself; `stop` says why.
  std::vector<ingest_snapshot> ingests{}; ///< in the order they were declared
  /// A service that only relays is not ready while a destination is down.
  std::vector<relay_snapshot> relays{};
  /// How long a database has kept refusing logins; zero if none does. In a
  /// service that only relays or ingests, it also counts if all brokers refuse.
  duration logins_refused_for{};
};

} // namespace inbox
