#pragma once

#include "inbox/claims/steps.hpp"
#include "inbox/values/cost_pace.hpp"

namespace inbox::claims {

/// Decides when to scan the keys that have due jobs. The steps of a round
/// follow each other at once. Rounds get a thirtieth of the time, a tenth while
/// workers are idle, and more while they find new keys.
class scan_plan {
public:
  /// Jobs may have appeared that no round has seen.
  void want_round() noexcept { is_wanted_ = true; }
  void on_jobs_claimed() noexcept { has_claimed_ = true; }
  /// A claim is wanted. @returns whether it should wait for a step, which may
  /// find a new job for it.
  bool on_order(bool has_idle_workers, instant now) noexcept;
  /// The next step begins a round, without a pause.
  void restart() noexcept;

  [[nodiscard]] bool is_running() const noexcept { return is_running_; }
  [[nodiscard]] bool is_in_round() const noexcept {
    return is_running_ || after_;
  }
  [[nodiscard]] instant pause_end(bool has_idle_workers) const noexcept;
  [[nodiscard]] instant round_begun() const noexcept { return begun_; }
  [[nodiscard]] std::size_t round_keys() const noexcept { return keys_; }
  /// When the next step may begin; the maximum if none is wanted.
  [[nodiscard]] instant next_step(bool has_idle_workers) const noexcept;

  key_scan begin(instant now);
  void on_step(const keys_found& found, std::size_t new_keys,
               instant::duration cost, instant now);
  void on_failure(instant now);

private:
  static constexpr std::uint32_t fewest_rows = 128;
  static constexpr std::uint32_t most_rows = 2048;

  std::optional<value> after_;
  std::uint32_t rows_ = fewest_rows;
  bool is_wanted_ = false;
  bool is_running_ = false;
  bool has_claimed_ = false;    ///< since the last round began
  bool follows_claims_ = false; ///< this round does
  bool skips_pause_ = false;
  instant::duration cost_{}; ///< of this round so far
  int fruitless_steps_ = 0;  ///< of this round, beside its last step
  cost_pace pace_{30};
  std::size_t keys_ = 0;
  instant begun_{};
  instant ended_{};
  instant not_before_{};
  instant next_index_check_{};
};

} // namespace inbox::claims
