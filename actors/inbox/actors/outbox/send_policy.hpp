#pragma once

#include <algorithm>
#include <list>
#include <optional>
#include <span>
#include <unordered_map>

#include "inbox/actors/outbox/send_window.hpp"

namespace inbox::actors {

/// Decides what the workers of a relay send to one destination, and when. It
/// separates three causes of a failure:
///
/// - Overload shrinks the window, which limits what is in flight.
/// - An outage stops all workers but one, which probes with growing pauses.
/// - A message that fails while others succeed waits, and affects no other.
///
/// No I/O and no clock; not thread-safe.
class send_policy {
public:
  struct settings {
    duration timeout{}; ///< of the sink; with zero the window has no limit
    /// The sink ends a batch at its first unavailable message, so such a
    /// message is an outage even if earlier ones were confirmed.
    bool stops_at_outage = false;
  };

  using part = send_window::part;

  /// One worker's batch.
  struct batch {
    std::span<const outgoing> unsent{};
    instant deadline{}; ///< No part starts later.
    std::vector<send_result> results{};
    std::optional<part> in_flight{};
    std::size_t probe_size = 1; ///< over 1 while a probe continues
  };
  using batch_id = std::list<batch>::iterator;

  /// What a worker does next. If both are empty, it calls `finish`.
  struct step {
    std::span<const outgoing> send{};
    /// The wait ends earlier when another worker sends, reports or finishes.
    std::optional<instant> wait_until{};
  };

  explicit send_policy(settings options)
    : settings_{options}, window_{options.timeout} {}

  /// @param messages outlive the call of `finish`.
  batch_id add(std::span<const outgoing> messages, instant now);

  step next(batch_id id, instant now);

  /// Takes a result for each message of the last step.
  void on_results(batch_id id, std::span<const send_result> results,
                  instant now);

  /// @returns a result for each of the first messages; the rest was not sent.
  ///          After `unavailable` or `unknown`, `retry_after` is the wait.
  std::vector<send_result> finish(batch_id id, instant now);

  bool is_outage() const noexcept { return is_outage_; }

  /// Whether an outage still holds up records. A relay that has had nothing to
  /// send for a while, because others have sent it, cannot know of its end.
  bool is_blocking(instant now) const;

  /// Whether the message has failed again after others were confirmed.
  bool keeps_failing(const outgoing& message) const;

  /// Whether the message kept a worker waiting, and overload was not the cause.
  bool hangs(const outgoing& message) const;

private:
  using amount = send_window::amount;
  using seconds = send_window::seconds;
  using summary = send_window::summary;

  struct failing_message {
    std::uint64_t confirmed_before = 0; ///< its first failure
    std::uint32_t repeats = 0;          ///< failures while it was at fault
    bool was_overdue = false;
    bool hangs = false;
  };

  instant resumes_at() const { return std::max(paused_until_, probe_at_); }
  void skip_hanging(batch& waiting) const;
  bool has_turn(const batch& waiting, instant now) const;
  bool have_failed(std::span<const outgoing> messages) const;
  bool is_at_fault(const outgoing& message) const;
  summary summarize(const part& sent, std::span<const send_result> results,
                    instant now) const;
  void update_outage(const part& sent, const summary& outcome);
  duration record_failure(const outgoing& message, const part& sent,
                          const summary& outcome);
  amount load(bool is_retry, instant now) const;
  part fit(const batch& waiting, instant now) const;
  void pause(seconds length, instant now);

  settings settings_;
  send_window window_;
  std::list<batch> batches_; ///< in the order of their turns
  instant last_finished_;
  std::uint64_t confirmed_ = 0;
  std::optional<instant> last_confirmed_;
  std::unordered_map<std::string, failing_message> failing_; ///< by message id

  /// While it is set, only probes are sent. It is an outage if that lasts.
  std::optional<instant> failing_since_;
  double failures_in_a_row_ = 0;
  bool is_outage_ = false;
  instant probe_at_;
  instant paused_until_; ///< for pacing, or because the destination asked
};

/// Whether the destination has neither stored nor judged the message.
inline bool lacks_verdict(const send_result& result) {
  return result.status == send_status::unavailable
         || result.status == send_status::unknown;
}

} // namespace inbox::actors
