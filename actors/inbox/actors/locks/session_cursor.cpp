#include "inbox/actors/locks/session_cursor.hpp"

#include <algorithm>

#include "inbox/statements/resumable_claims.hpp"

namespace inbox::actors {

bool session_cursor::is_supported(const statement_set& queue,
                                  const lent& session) {
  const auto link = session.direct.lock();
  return has_resumable_claims(queue) && link && link->resumes_claims();
}

void session_cursor::place(claim_cursor& shared,
                           std::span<const settlement> ends, instant now,
                           bool is_woken) {
  // A returned job must not lose its turn in the pass.
  repeats_claim_ = shared.is_in_pass() && has_returned_job(ends);
  if (!repeats_claim_)
    position_ = shared.begin(now, is_woken);
}

session_cursor::verdict session_cursor::on_claimed(
  claim_cursor& shared, const claim_cursor::result& found, instant now) const {
  if (!repeats_claim_)
    shared.on_claimed(position_, found, now);
  const bool goes_on = repeats_claim_ || shared.is_in_pass();
  // If they are all that the table has, they stay and run when they are due.
  const bool skips = found.is_blocked()
                     && (found.is_full || position_.after || goes_on);
  return {.skips_rows = skips,
          .goes_on = goes_on,
          .needs_trip = skips || (found.rows == 0 && repeats_claim_)};
}

/// Whether a handler returned a job that may run again at once.
bool session_cursor::has_returned_job(std::span<const settlement> ends) const {
  return std::ranges::any_of(ends, [this](const settlement& end) {
    return comes_back(end.what) && end.delay == duration::zero()
           && std::ranges::count(skipped_, end.delivery) == 0;
  });
}

} // namespace inbox::actors
