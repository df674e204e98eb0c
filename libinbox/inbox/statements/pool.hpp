#pragma once

#include <cstdint>
#include <memory>
#include <optional>

#include "inbox/values/error.hpp"
#include "inbox/values/time.hpp"

namespace inbox {

/// How sessions are opened and bounded.
struct session_settings {
  /// Bound on opening a session, the login included.
  duration connect_timeout = 5s;
  /// Bound on one driver call; the session is broken off when it passes.
  duration statement_timeout = 30s;
  /// How long a write waits for somebody else's lock (SQLite).
  duration busy_timeout = 5s;
};

class database; // "inbox/statements/driver.hpp"

/// A database, shared by whoever has sessions with it.
using shared_database = std::shared_ptr<const database>;

/// A database and how many sessions to keep with it. What a service is built
/// over; made by `postgres::pool`, `sqlite::pool` or `any::pool`.
struct pool {
  /// The database, or why the URL names none.
  expected<shared_database> to;
  /// Sessions at most; 2 or more, so that one stays free for settling, and 3
  /// where SQLite serves the advisory form. A smaller pool is made as large.
  std::uint32_t size = 8;
  /// Postgres: true sends NOTIFY for every job that this process or its
  /// handlers add, and listens on one more connection. Notifying transactions
  /// commit one at a time on the whole server. False does neither.
  ///
  /// `postgres::pool` leaves it unset by default. NOTIFY then follows the
  /// library's own commits, 100 times a second at most, and a service listens
  /// on one of its `size` connections if it can spare one.
  std::optional<bool> listen_notify = false;
  /// Connections that a service may open at most: the pool's, those of its
  /// queues' `handler_pool`, one for each queue with a limit by key, the one
  /// that listens, and those of its outboxes and their relays. One that would
  /// open more does not start. No limit by default.
  std::optional<std::uint32_t> connection_limit = {};

  /// Whether `listen_notify` is set to true.
  [[nodiscard]] bool notifies_always() const noexcept {
    return listen_notify.value_or(false);
  }
};

} // namespace inbox
