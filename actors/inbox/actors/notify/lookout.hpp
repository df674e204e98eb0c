#pragma once

#include <functional>
#include <memory>
#include <span>
#include <vector>

#include "inbox/actors/notify/due_poller.hpp"
#include "inbox/statements/driver.hpp"
#include "inbox/values/cost_pace.hpp"

namespace inbox::actors {

/// Wakes a queue after that time. Any thread.
using waker = std::function<void(duration)>;

/// Queues of one table that are woken together look in turn (B44).
inline constexpr duration stagger = 2ms;

/// Something that a service waits for: rows of a queue, or a pause.
struct post {
  duration interval; ///< between two looks
  /// What to ask now. Without a statement it is woken unasked. Any thread.
  std::function<probe_order()> probe;
  waker wake; ///< has it look for itself
  std::shared_ptr<queue_watch> watch;
  bool is_urgent = false; ///< It joins no trip that is likely to be slow.
};

/// Looks in one trip for all that a service waits for, and wakes who has
/// something to do. What an idle service costs is the threads that wake, and
/// this is one round of them for any number of queues. Not thread-safe.
class lookout {
public:
  /// @param posts are asked for, and woken, in this order.
  /// @param steady the time of the turns.
  /// @param clock the time that probes bind as now.
  lookout(std::vector<post> posts, std::function<instant()> steady,
          clock_source clock);

  /// From now on the posts rely on it, until it leaves or ends.
  void keep() { poller_.keep(steady_()); }
  /// They look for themselves again, at once for the first time.
  void leave();

  /// How long it is until the next turn, and at most until then.
  duration time_left(instant latest) const;

  /// Asks for those whose turn has come.
  /// @param on without one they are woken unasked.
  /// @returns whether the database was asked.
  expected<bool> look(prober* on);

private:
  /// The posts whose turn has come, by their numbers.
  struct round {
    std::vector<std::size_t> unasked;
    std::vector<std::size_t> asked;
    std::vector<probe_order> probes; ///< of those that are asked for
  };

  round plan(std::span<const std::size_t> turns) const;
  expected<void> ask(prober& on, const round& of);
  void wake(std::span<const std::size_t> those) const;

  std::vector<post> posts_;
  std::function<instant()> steady_;
  clock_source clock_;
  due_poller poller_;
  bool was_slow_ = false; ///< the last trip
  cost_pace pace_{100};
  instant rests_until_{};
};

} // namespace inbox::actors
