#pragma once

#include "inbox/claims/survey_plan.hpp"
#include "inbox/claims/turn_plan.hpp"

namespace inbox::claims {

/// Decides which jobs of a queue come next. Its owner lets it complete each
/// order, reports what happens, and carries out `next` until that says to wait.
/// No I/O and no clock; not thread-safe.
class claim_policy {
public:
  struct settings {
    bool has_marks = false;
    std::optional<turn_plan::settings> turns{}; ///< if it is fair or limited
    bool has_queue_limit = false; ///< a limit on a table without keys
    /// For an ordered queue, the limit to which its claims may shrink.
    std::optional<std::uint32_t> fewest_heads{};
  };

  explicit claim_policy(const settings& options);

  /// Completes an order, and may lower its limit. `on_claimed` or `on_failed`
  /// must follow.
  /// @returns false if there is nothing to claim before the next answer.
  bool plan(claim_order& order, instant now);
  step next(instant now);

  /// Jobs may have become due.
  void on_wake() noexcept;
  /// @returns whether there may be more jobs, even if the claim was not full.
  bool on_claimed(const claim_order& order, const claim_report& taken,
                  instant now);
  void on_failed(const claim_order& order);
  verdict on_answer(const survey_answer& surveyed, instant now);
  void on_refused(const refused_job& job, instant now);
  void on_room(const key_room& room);

  [[nodiscard]] const settings& options() const noexcept { return settings_; }
  [[nodiscard]] bool takes_turns() const noexcept { return turns_.is_active(); }
  /// Where claims begin. Null is the start of the table.
  [[nodiscard]] std::shared_ptr<const claim_start> start() const noexcept {
    return surveys_.start();
  }
  /// The keys whose jobs are passed over for a limit.
  [[nodiscard]] std::size_t limited_keys() const noexcept;

private:
  void return_room(std::uint32_t jobs) noexcept;
  void fit_to_heads(const claim_report& taken) noexcept;

  settings settings_;
  survey_plan surveys_;
  turn_plan turns_;
  std::uint32_t queue_room_ = 0;          ///< under a limit on the whole queue
  std::uint32_t most_heads_ = UINT32_MAX; ///< while there are few keys
  bool asks_for_room_ = settings_.has_queue_limit;
};

} // namespace inbox::claims
