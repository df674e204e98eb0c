#pragma once

#include <functional>
#include <memory>
#include <mutex>
#include <set>

#include "inbox/statements/claim_start.hpp"
#include "inbox/statements/trip.hpp"

namespace inbox {

/// What a queue's claims have done since its last survey.
struct claim_activity {
  std::uint64_t jobs = 0;
  std::int64_t highest_id = lowest_id;
  std::set<std::int64_t> priorities{}; ///< `claim_start::max_marks` at most
  bool has_slow_polls = false;
};

/// Connects the claims of a queue in a standard table with the surveys that
/// move its marks. Thread-safe.
class queue_marks {
public:
  /// Gives the queue marks, if its table and its settings allow them.
  static void install(subscription& queue, std::string_view database);

  /// Where the queue's next claim begins. Null is the start of the table.
  static std::shared_ptr<const claim_start> start_of(const subscription& queue);

  void publish(claim_start start);

  /// Notes the claim of a round trip, if it had one.
  static void record(const trip& request, const trip_result& result,
                     instant::duration took, instant now);

  claim_activity take_activity();

  /// @param request_survey is called when marks would help. It must not block,
  ///        and is not called again once this has replaced it.
  void on_need(std::function<void()> request_survey);

private:
  void note_jobs(const row_set& rows, const table& jobs);
  bool note_poll(instant::duration took, instant now);

  mutable std::mutex mutex_;
  std::shared_ptr<const claim_start> start_;
  claim_activity activity_;
  std::function<void()> request_survey_;
  int slow_polls_ = 0; ///< in a row
  instant next_slow_report_{};
};

} // namespace inbox
