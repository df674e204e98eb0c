#pragma once

#include <algorithm>
#include <limits>

#include "inbox/actors/outbox/send_sample.hpp"

namespace inbox::actors {

/// Limits the rate toward a destination that refuses what it cannot take.
///
/// This follows TCP Westwood. Too many refusals cut the limit to just below the
/// rate that the destination has accepted, and any other round raises it. The
/// round after a cut is calm: the load does not cause its refusals, so their
/// share is tolerated as noise. A cut that this share explains is undone. After
/// a few seconds without a refusal, a slow start looks for a much higher
/// capacity.
class send_throttle {
public:
  using seconds = send_sample::seconds;

  /// @param latency of recent calls; above zero.
  void update(const send_sample& call, seconds latency);
  /// Keeps slower replies from lengthening the pause between two messages.
  void follow_latency(seconds latency);
  /// Time without anything to send says nothing about the destination.
  void add_idle_time(seconds length) { idle_ += length; }

  /// Messages for each round trip. It can be below one.
  [[nodiscard]] double limit() const { return std::max(limit_, slow_start_); }

private:
  struct period {
    seconds start{};
    double answered = 0;
    double refused = 0;
  };

  [[nodiscard]] double rate_in(const period& past) const;
  [[nodiscard]] bool has_more_refusals(const period& round, double share) const;
  [[nodiscard]] bool is_overloaded() const;
  void update_slow_start(const send_sample& call);
  void end_round();
  void undo_needless_cut(const period& calm);
  [[nodiscard]] double least_accepted() const;
  [[nodiscard]] double lowest_limit() const;
  void cut(instant now);

  double limit_ = std::numeric_limits<double>::infinity();
  double slow_start_ = 0;  ///< the limit until the next refusal
  double calm_limit_ = 0;  ///< of the last cut
  double capacity_ = 0;    ///< the rate of answers before it
  double uncut_limit_ = 0; ///< before it; 0 if it cannot be undone
  double noise_ = 0;
  seconds idle_{};
  seconds now_{}; ///< without `idle_`
  seconds latency_{};
  instant lowered_at_; ///< Earlier calls say nothing about the limit.
  period round_;
  period cut_round_; ///< the cause of the last cut
  period since_cut_;
  period since_refusal_;
  period calm_rounds_;
  bool awaits_answer_ = true; ///< An outage is thus one cut, however long.
  bool is_calm_ = false;
};

} // namespace inbox::actors
