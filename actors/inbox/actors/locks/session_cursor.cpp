// How the claims of a session get past jobs that wait in this process.
#include <algorithm>
#include <utility>

#include "inbox/actors/locks/session_work.hpp"
#include "inbox/statements/resumable_claims.hpp"

namespace inbox::actors {

namespace {

void set_claim_start(const lent& session, const std::optional<value>& after) {
  const auto link = session.direct.lock();
  if (auto* claims = dynamic_cast<resumable_claims*>(link.get()))
    claims->claim_after(after);
}

} // namespace

bool session_work::can_use_cursor() const {
  return has_resumable_claims(*of_->statements)
         && dynamic_cast<const resumable_claims*>(session_.direct.lock().get());
}

/// Whether a handler returned a job that may run again at once.
bool session_work::has_returned_job(std::span<const settlement> ends) const {
  return std::ranges::any_of(ends, [this](const settlement& end) {
    return comes_back(end.what) && end.delay == duration::zero()
           && std::ranges::count(skipped_, end.delivery) == 0;
  });
}

void session_work::count_finished(std::span<const settlement> ends) {
  const auto finished = std::ranges::count_if(
    ends, [](const settlement& end) { return !comes_back(end.what); });
  const std::lock_guard guard{of_->book->mutex};
  of_->book->cursor.on_finished(static_cast<std::size_t>(finished),
                                of_->book->locks.waiting());
}

void session_work::place_claim(std::span<const settlement> ends, instant now) {
  {
    const std::lock_guard guard{of_->book->mutex};
    auto& cursor = of_->book->cursor;
    // A returned job must not lose its turn in the pass.
    repeats_claim_ = cursor.is_in_pass() && has_returned_job(ends);
    if (!repeats_claim_)
      position_ = cursor.begin(now, claims_ == 1);
  }
  if (position_.after)
    set_claim_start(session_, position_.after);
}

void session_work::reset_claim_start() const {
  if (position_.after)
    set_claim_start(session_, std::nullopt);
}

bool session_work::move_cursor(bool is_full, instant now) {
  auto& book = *of_->book;
  const std::lock_guard guard{book.mutex};
  book.locks.on_time(now);
  claim_cursor::result found{.rows = rows_.size(), .is_full = is_full};
  if (book.locks.waiting() > 0)
    found.waiting = static_cast<std::size_t>(std::ranges::count_if(
      rows_, [this](const auto& job) { return !is_free(*job); }));
  if (!rows_.empty())
    found.last_id = rows_.back()->id();
  if (!repeats_claim_)
    book.cursor.on_claimed(position_, found, now);
  const bool goes_on = repeats_claim_ || book.cursor.is_in_pass();
  // If they are all that the table has, they stay and run when they are due.
  skips_rows_ = found.is_blocked() && (is_full || position_.after || goes_on);
  if (skips_rows_) {
    of_->counters->subtract<&queue_snapshot::held>(rows_.size());
    rows_.clear();
    is_dry_ = !goes_on;
  }
  return skips_rows_ || (rows_.empty() && repeats_claim_);
}

} // namespace inbox::actors
