#pragma once

#include <functional>
#include <mutex>
#include <stop_token>

#include "inbox/monitor/looks/queue_look.hpp"
#include "inbox/monitor/looks/shown_queue.hpp"

namespace inbox::actors {

/// Answers what somebody wants to know of a queue's rows, one after the other,
/// each by a session that opens for it, and none for longer than a few seconds.
/// Any thread.
class queue_questions {
public:
  explicit queue_questions(pool over) : over_{std::move(over)} {}

  /// Up to a hundred rows of a state.
  /// @param state "ready", "in-work", "delayed", "processed" or "dead"
  /// @returns `errc::invalid_setting` for another one.
  expected<page_json> rows(const shown_queue& queue, std::string_view state);

  /// One row with the described columns and its history. Long ones are cut.
  /// @returns `errc::invalid_setting` when it is gone.
  expected<page_json> row(const shown_queue& queue, const std::string& id,
                          bool is_dead);

  /// Puts dead letters back into their queue.
  expected<page_json> redrive(const shown_queue& queue,
                              const std::vector<std::string>& ids);

  /// Breaks off what is under way, and refuses what comes.
  void stop() { stop_.request_stop(); }

private:
  using question = std::function<expected<page_json>(connection&)>;
  expected<page_json> answer(const question& by, duration at_most);

  pool over_;
  std::timed_mutex turn_;
  std::stop_source stop_;
};

} // namespace inbox::actors
