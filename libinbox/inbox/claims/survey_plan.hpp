#pragma once

#include <memory>

#include "inbox/claims/mark_plan.hpp"
#include "inbox/claims/steps.hpp"

namespace inbox::claims {

/// Decides when a queue of a standard table has marks. Surveys begin once the
/// queue is busy or its polls are slow, and end when a `mark_plan` allows it.
class survey_plan {
public:
  /// Where the next claim begins. Null is the start of the table.
  [[nodiscard]] const std::shared_ptr<const claim_start>&
  start() const noexcept {
    return start_;
  }

  step next(instant now);
  void on_claimed(const claim_report& taken, instant now);
  /// @returns whether a claim may now find jobs that the last one did not.
  bool on_surveyed(const answer<marks_found>& surveyed, instant now);

private:
  /// What claims have done since the last survey.
  struct activity {
    std::uint64_t jobs = 0;
    std::int64_t highest_id = lowest_id;
    std::set<std::int64_t> priorities{};
    bool has_slow_polls = false;
  };

  void stop();

  mark_plan marks_;
  key_floor floor_;
  std::shared_ptr<const claim_start> start_;
  activity activity_;
  bool is_active_ = false;
  instant next_survey_{}; ///< the maximum while one runs
  int slow_polls_ = 0;    ///< in a row
  instant next_slow_report_{};
};

} // namespace inbox::claims
