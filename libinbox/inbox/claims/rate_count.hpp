#pragma once

#include <optional>
#include <vector>

#include "inbox/decisions/key_limit.hpp"

namespace inbox::claims {

/// A rate limit: each start takes one of a key's permits for a time.
struct rate_rule {
  /// How long after it was counted a start may happen.
  static constexpr duration start_within = 250ms;

  std::uint32_t permits = 1;
  duration kept{};
  /// A permit that is taken so much too late counts from when it came free, so
  /// that timers and round trips cost nothing of the rate.
  duration catch_up{};

  /// Permits are kept a little longer, which pays for both tolerances.
  static rate_rule for_limit(const key_limit& limit) noexcept {
    return {.permits = limit.permits,
            .kept = limit.kept + (limit.kept / 120) + 1us,
            .catch_up = 250ms};
  }
};

/// What all processes share of one key's rate.
struct rate_state {
  std::int64_t stamp = 0;         ///< changes with each write
  std::vector<instant> free_at{}; ///< of each permit that has been used
};

/// One key's rate as this process last saw it, and the starts that it has
/// counted and not yet used. A start is known by when its permit comes free.
class rate_count {
public:
  /// How many jobs could start now, unless another process was first.
  [[nodiscard]] std::uint32_t room(const rate_rule& rule, instant now) const;
  /// When that is no longer 0.
  [[nodiscard]] instant next_free(const rate_rule& rule, instant now) const;
  /// From then on, this says no more than a new one.
  [[nodiscard]] instant idle_at() const noexcept;

  /// The state with up to `jobs` starts counted, in place of the unused ones.
  /// @param longer is added to the time for which their permits are kept.
  rate_state propose(const rate_rule& rule, std::uint32_t jobs, instant now,
                     duration longer = {});
  /// That state is stored. Its starts may happen until `deadline`.
  void on_stored(rate_state state, instant deadline);
  /// Another state was stored first.
  void on_outdated(rate_state state) { state_ = std::move(state); }
  /// It may have been stored, and have returned the unused starts.
  void on_unknown() noexcept { unused_.clear(); }

  [[nodiscard]] bool has_start(instant now) const noexcept {
    return !unused_.empty() && now <= deadline_;
  }
  /// @pre `has_start`
  instant take_start();
  /// Its job has not started after all.
  void give_back(instant start);

private:
  [[nodiscard]] std::vector<instant> without_unused(const rate_rule& rule,
                                                    instant now) const;

  rate_state state_;
  std::vector<instant> unused_; ///< the earliest last
  std::vector<instant> proposed_;
  instant deadline_{};
};

} // namespace inbox::claims
