#pragma once

// A process whose code cannot serve an actor snoozes it, and signs the job's
// last error. Each process wakes the actors that it has not signed, until it
// is the first to claim them. The search for them reads all actors with a near
// timer, so the heartbeats say when it is needed.

#include <set>

#include "inbox/durable/actor_turn.hpp"

namespace inbox {

/// The outcome by which a process leaves an actor to other code.
/// @param last_error the job's, if this may continue an earlier wait.
outcome leave_to_other_code(const code_wait& wait, std::string_view last_error,
                            const detail::actor_type& type, time_point now);

/// Decides when a process searches for the waiting actors of one queue: after
/// its start, after a search that has found some, and when the mark of another
/// process changes. A process can fail to write its mark, so the few actors
/// that are due soon are also searched each minute. No I/O.
class code_wait_searches {
public:
  enum class scope : std::uint8_t {
    none,
    near_actors, ///< the unsigned ones that are due soon
    unsigned_actors,
    all_actors
  };

  code_wait_searches(std::string instance, time_point now)
    : instance_{std::move(instance)},
      started_at_{now},
      wakes_all_at_{now},
      searched_at_{now},
      found_at_{now} {}

  /// @param marks those of `store::read_code_wait_marks`; none after an error.
  [[nodiscard]] scope next(std::set<std::string> marks, time_point now);
  /// A search that fails is not reported, and so is repeated.
  void on_searched(scope searched, bool has_found, time_point now);

  /// Until the next call of `next`. It is short while there are actors to find,
  /// because another process may have claimed them first.
  [[nodiscard]] duration pause() const noexcept { return pause_; }

private:
  std::string instance_;
  std::set<std::string> marks_; ///< of the other processes
  bool needs_unsigned_ = true;
  /// A change of `from_json` alone keeps the fingerprint. So a new process also
  /// wakes those that it seems to have signed, at growing intervals.
  bool needs_all_ = true;
  duration pause_ = 1s;
  time_point started_at_;
  time_point wakes_all_at_;
  time_point searched_at_;
  time_point found_at_;
};

/// Wakes the waiting actors of one queue that this process may be able to
/// serve. One thread at a time.
class code_wait_waker {
public:
  /// The type outlives this.
  code_wait_waker(const detail::actor_type& type, time_point now)
    : type_{type}, searches_{type.instance(), now} {}

  /// @returns whether it has found any.
  expected<bool> wake(const store::executor& tables, time_point now);
  /// Until the next call.
  [[nodiscard]] duration pause() const noexcept { return searches_.pause(); }

private:
  const detail::actor_type& type_;
  code_wait_searches searches_;
  bool has_heartbeats_ = false; ///< their table exists
};

} // namespace inbox
