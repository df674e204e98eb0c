#pragma once

#include <mutex>
#include <optional>
#include <set>
#include <span>

#include "inbox/actors/reply.hpp"
#include "inbox/actors/supervision.hpp"
#include "inbox/statements/driver.hpp"
#include "inbox/values/log.hpp"

namespace inbox::actors {

/// A permit's time is over.
struct release_permit {
  using local = void;
  std::int64_t permit = 0;
};

/// Waits for the database while it unlocks, so it has a thread of its own.
using permit_timer = interface<caf::result<void>(release_permit)>;

/// What this process has of the permits that all processes share. They are
/// locks of the database: whoever ends gives all of his back. Any thread.
class permits : public std::enable_shared_from_this<permits> {
public:
  permits(shared_database in, log_sink log);

  /// @returns why there are no such locks.
  expected<void> open();
  /// Needed for `give_back_after`.
  void start_timer(caf::actor_system& system, const failure_sink& on_death);
  /// Call it before that actor system ends.
  void stop_timer();

  /// @returns one that nobody had; nothing where there is none, or where the
  ///          database does not answer.
  std::optional<std::int64_t> take(std::span<const std::int64_t> of);
  void give_back(std::int64_t permit);
  void give_back_after(duration wait, std::int64_t permit);

private:
  expected<std::optional<std::int64_t>>
  lock_one(std::span<const std::int64_t> of);
  expected<void> connect();

  shared_database in_;
  log_sink log_;
  guarded_handle<permit_timer> timer_;
  std::mutex mutex_; ///< of all that follows
  std::unique_ptr<number_locks> locks_;
  std::set<std::int64_t> held_;
  bool is_failing_ = false;
  instant rests_until_{}; ///< since no session opens
};

} // namespace inbox::actors
