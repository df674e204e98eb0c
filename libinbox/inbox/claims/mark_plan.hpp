#pragma once

#include <set>
#include <span>
#include <vector>

#include "inbox/statements/claim_start.hpp"
#include "inbox/values/cost_pace.hpp"

namespace inbox::claims {

/// Decides where the surveys of a standard table's queue begin, and what its
/// marks become.
///
/// A survey reads the first waiting job of each priority, which becomes its
/// mark. Most surveys begin at the marks. A job can appear behind them, by a
/// late commit, a past due time or an expired lease. Two sweeps find it: one
/// of the last seconds, and one of the whole index. Each takes a hundredth of
/// the time at most. No I/O; not thread-safe.
class mark_plan {
public:
  enum class depth : std::uint8_t { marks, recent, whole };

  void add_priorities(const std::set<std::int64_t>& priorities);

  /// Begins a survey, after claims have taken so many jobs.
  /// @param key_floor below which the survey ignores jobs that have a key.
  /// @returns where to read from, for each priority.
  std::vector<priority_mark> begin(std::uint64_t jobs, instant now,
                                   std::int64_t key_floor = lowest_id);

  /// @param first what the survey has found for each priority.
  /// @param read_at the host's time before it read.
  /// @param cost its time in the database.
  /// @returns whether a mark has moved back, so that a claim would find jobs.
  bool end(std::span<const std::optional<claim_position>> first,
           time_point read_at, instant::duration cost, instant now);

  /// The survey has timed out. The marks stay.
  void on_timeout(instant::duration cost, instant now);

  /// Whether the queue is quiet, and claims from the start are cheap.
  [[nodiscard]] bool may_stop(instant now) const noexcept;
  /// Moves the marks to the start. The priorities stay known.
  void stop();

  [[nodiscard]] const std::vector<priority_mark>& marks() const noexcept {
    return marks_;
  }
  [[nodiscard]] duration time_to_next() const noexcept { return interval_; }

private:
  std::vector<priority_mark> marks_{{}}; ///< always has the default priority
  cost_pace recent_{100};
  cost_pace whole_{100};
  depth depth_ = depth::whole; ///< of the last survey
  bool is_reading_ = false;    ///< between `begin` and `end`
  std::int64_t key_floor_ = lowest_id;
  std::optional<time_point> last_read_;
  instant last_begun_{};
  instant busy_until_{};
  duration interval_{};
};

} // namespace inbox::claims
