#pragma once

#include <map>

#include "inbox/decisions/lease_book.hpp"
#include "inbox/decisions/retry_groups.hpp"

namespace inbox {

/// The outcomes of a queue that have met a lock, or that the database rejects.
/// Each job keeps its lease until its outcome is stored, so that it does not
/// run again. No I/O; not thread-safe.
class delayed_outcomes {
public:
  /// Settlements, each with the result of its last write.
  struct outcomes {
    std::vector<settlement> ends;
    std::vector<settled> results;
  };

  struct news {
    outcomes ended;   ///< stored, or given up
    outcomes delayed; ///< set aside just now, or rejected again
    /// Their commit has an unknown outcome, so they have to be read back.
    std::vector<settlement> unknown;
  };

  /// The arguments outlive this.
  delayed_outcomes(const subscription& queue, lease_book& leases)
    : queue_{queue}, leases_{leases} {}

  /// Whether a settlement with this result belongs here.
  static bool takes(const subscription& queue, const settlement& end,
                    const settled& result);

  /// Sets aside settlements that have failed in one round trip.
  news add(const outcomes& failed, instant now);

  /// The settlements to write now. Unless there are none, `on_written` follows.
  std::vector<settlement> take(instant now);
  news on_written(const outcomes& written, instant now);

  /// Whether those should wait for locks. A lock that has lasted is likely to
  /// go on, but a row that is always contended is won only by waiting.
  [[nodiscard]] bool should_wait() const noexcept {
    return failures_of_taken_ % 8 == 1;
  }

  /// When `take` has settlements; nothing if there are none.
  [[nodiscard]] std::optional<instant> next_due() const {
    return groups_.next_due();
  }

  /// Whether the next settlements may have failed only because of their batch.
  [[nodiscard]] bool is_isolating() const noexcept {
    return groups_.is_isolating();
  }

  /// Gives a job another outcome. @returns false if it has none here.
  bool replace(const settlement& end, instant now);

  /// From now on, outcomes are given up when they are rejected again.
  /// @param also_locked does that to those which meet a lock too.
  void give_up(bool also_locked) noexcept;

private:
  using group = retry_groups<delivery_number>::group;

  /// By what follows a failure.
  struct failed_groups {
    group blocked;  ///< One of them has met a lock.
    group skipped;  ///< Their rows are locked, or the connection has failed.
    group rejected; ///< each by itself
  };

  news sort_out(const outcomes& written, std::uint32_t failures, bool are_new,
                instant now);
  /// Null if the result is final.
  group* group_for(const settlement& end, const settled& result, bool is_alone,
                   failed_groups& failed);

  const subscription& queue_;
  lease_book& leases_;
  std::map<delivery_number, settlement> entries_;
  retry_groups<delivery_number> groups_;
  std::uint32_t failures_of_taken_ = 0;
  bool keeps_rejected_ = true;
  bool keeps_locked_ = true;
};

} // namespace inbox
