#pragma once

#include <algorithm>
#include <limits>
#include <span>

#include "inbox/transport/sink.hpp"

namespace inbox::actors {

/// Estimates for a `send_policy` how much a destination can have in flight.
class send_window {
public:
  struct amount {
    double messages = 0;
    double bytes = 0;
  };

  /// The messages of one call of the sink.
  struct part {
    std::span<const outgoing> messages{};
    instant sent_at{};
    double bytes = 0;
    amount load{}; ///< all that was in flight at `sent_at`, with this part
    std::uint64_t confirmed_before = 0;
    bool is_probe = false;
    bool is_retry = false;    ///< Each message has failed before.
    bool has_hanging = false; ///< A message is known to hang.
  };

  using seconds = std::chrono::duration<double>;

  static constexpr duration longest_pacing_pause = 30s;

  /// The results of a part, counted.
  struct summary {
    instant now{};
    seconds elapsed{};
    double confirmed = 0;
    double failed = 0;           ///< unavailable or unknown
    double sampled = 0;          ///< all messages but those that always fail
    double refused = 0;          ///< sampled and failed
    double others_confirmed = 0; ///< in other parts, during this one
    duration pause{};            ///< that the destination asked for
    bool is_at_fault = true;     ///< each failed message
    bool is_overdue = false;
    bool is_timed_out = false;
    /// A few messages failed, much later than the destination usually replies.
    bool has_stragglers = false;
  };

  /// @param timeout of the sink; with zero the window has no limit.
  explicit send_window(duration timeout) : timeout_{timeout} {}

  /// @returns how long all workers pause.
  seconds update(const part& sent, const summary& outcome);
  void add_idle_time(seconds length) { period_.idle += length; }

  bool is_limited() const { return timeout_ > duration::zero(); }
  double messages() const { return std::min(limit_.messages, ceiling_); }
  double bytes() const { return limit_.bytes; }
  double ceiling() const { return ceiling_; }
  double noise() const { return noise_; }
  /// Whether `noise` rests on enough samples.
  bool knows_noise() const { return noise_samples_ > 30; }
  seconds latency() const { return latency_; }
  seconds overdue_after() const;
  seconds gap_after(const part& sent) const;
  double affordable_share(const part& sent, const summary& outcome) const;

private:
  /// What has happened since overload last lowered the ceiling.
  struct period {
    instant start{};
    seconds length{}; ///< without `idle`, until the last result
    double finished = 0;
    seconds idle{}; ///< without any batch
    double peak_load = 0;
    double rounds = 0; ///< confirmed windows
    seconds busy{};    ///< summed latencies of the confirmed messages
    double excess_refusals = 0;
    bool was_calm = false; ///< A part was sent within `accepted_rate_`.
  };

  seconds late_after() const;
  seconds target_latency() const;
  void grow(const part& sent, const summary& outcome);
  void shrink(const part& sent, const summary& outcome);
  void count_refusals(const part& sent, const summary& outcome);
  double refusal_threshold() const;
  void lower_ceiling(instant now);
  void record_rate(double rate);
  void sample_noise(const part& sent, const summary& outcome);

  duration timeout_;
  bool has_confirmed_ = false;
  /// The window is the lower of `limit_`, which follows the latency, and
  /// `ceiling_`, which remembers the last overload. A ceiling below one is the
  /// share of the time in which one message is in flight.
  amount limit_{.messages = 2, .bytes = 1 << 20};
  double ceiling_ = std::numeric_limits<double>::infinity();
  period period_;
  double accepted_load_ = 0; ///< on average, before the last cut for refusals
  double accepted_rate_ = 0; ///< in messages a second
  seconds latency_{};        ///< of recent parts
  seconds base_latency_{};   ///< without queueing
  double noise_samples_ = 2; ///< the weight of `noise_`, in messages
  double noise_ = 0;         ///< the share of refusals that load does not cause
};

} // namespace inbox::actors
