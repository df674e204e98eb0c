#pragma once

#include <span>
#include <vector>

#include "inbox/actors/locks/claim_cursor.hpp"
#include "inbox/actors/sessions/session_protocol.hpp"

namespace inbox::actors {

/// One session's part in the passes of its queue's `claim_cursor`. The caller
/// locks that cursor.
class session_cursor {
public:
  /// What the session does with the rows of its claim.
  struct verdict {
    bool skips_rows = false; ///< all must wait, and the claim is rolled back
    bool goes_on = false;    ///< the next claim may find others
    bool needs_trip = false; ///< another trip has to follow
  };

  /// Whether this session's claims of this queue can begin after an id.
  static bool is_supported(const statement_set& queue, const lent& session);

  /// Notes a claimed row that goes back because it is not free.
  void on_skipped(delivery_number job) { skipped_.push_back(job); }
  /// Forgets those rows, once they are settled.
  void on_settled() { skipped_.clear(); }

  /// Decides where the next claim begins. `ends` are written before it.
  void place(claim_cursor& shared, std::span<const settlement> ends,
             instant now, bool is_woken);
  /// The id after which it begins.
  const std::optional<value>& after() const noexcept { return position_.after; }

  verdict on_claimed(claim_cursor& shared, const claim_cursor::result& found,
                     instant now) const;

private:
  bool has_returned_job(std::span<const settlement> ends) const;

  claim_cursor::position position_;      ///< of the last claim
  std::vector<delivery_number> skipped_; ///< rows in hand that were not free
  bool repeats_claim_ = false; ///< it began where the one before it did
};

} // namespace inbox::actors
