// What the claims of a session bring, and what the claimer hears of them.
#include <algorithm>
#include <utility>

#include "inbox/actors/locks/session_work.hpp"

namespace inbox::actors {

bool session_work::on_claim(const claim_order& order,
                            expected<claimed_rows> came, bool freed_keys,
                            instant now) {
  if (!came) {
    fail_claim(came.error());
    return false;
  }
  const auto rows = static_cast<std::uint32_t>(came->rows->size());
  const bool got_all = rows >= came->asked;
  of_->counters->on_claim(rows, came->asked);
  if (of_->statements->has_marked_claims()) {
    first_due_ = first_due(*came, of_->statements->description());
    const std::lock_guard guard{of_->book->mutex};
    of_->book->mark.on_claimed({marked_, order.limit, order.since}, got_all,
                               last_due(*came, of_->statements->description()),
                               rows);
  }
  // Keys that this trip gave back may be free only after its claim.
  const bool looks_again = rows == 0 && (order.since || freed_keys);
  is_dry_ = !got_all && !order.since && !looks_again;
  read(*came);
  const bool skips = uses_cursor_ && !rolls_back_ && move_cursor(got_all, now);
  if (order.number == 1 && !rolls_back_) {
    // Rows that are skipped are no reason to start more workers.
    news_.first = claimed{
      order_, 1, rows == 0 ? 0U : 1U, {}, !got_all || skips};
    is_told_ = rows == 0; // then its worker counts as free again
  }
  return looks_again || skips;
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
    cursor_.place(of_->book->cursor, ends, now, claims_ == 1);
  }
  cursor_.apply(session_);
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
  const auto next = cursor_.on_claimed(book.cursor, found, now);
  skips_rows_ = next.skips_rows;
  if (skips_rows_) {
    of_->counters->subtract<&queue_snapshot::held>(rows_.size());
    rows_.clear();
    is_dry_ = !next.goes_on;
  }
  return next.needs_trip;
}

void session_work::read(const claimed_rows& rows) {
  std::vector<delivery> fresh;
  fresh.reserve(rows.rows->size());
  std::optional<failure> unreadable;
  std::unique_lock guard{of_->book->mutex};
  for (std::size_t i = 0; i < rows.rows->size(); ++i)
    if (auto d = delivery::from_row(of_->statements, rows, i,
                                    ++of_->book->last))
      fresh.push_back(std::move(*d));
    else
      unreadable = d.error();
  guard.unlock();
  if (unreadable)
    of_->log->cannot_settle(*unreadable);
  rows_ = share(std::move(fresh));
  if (keeps_order()) {
    const std::lock_guard again{of_->book->mutex};
    for (const auto& d : rows_)
      of_->book->locks.join(d);
  }
  of_->counters->add<&queue_snapshot::held>(rows_.size());
  // Such rows would be claimed again at once, for ever.
  if (rows_.empty() && unreadable) {
    rolls_back_ = true;
    fail_claim(*unreadable);
  }
}

void session_work::fail_claim(const failure& why) {
  trouble_ = why;
  if (claims_ > 1)
    return;
  news_.failed = claim_failed{order_, why};
  is_told_ = true;
}

std::optional<worker_free> session_work::free_worker() {
  if (std::exchange(is_told_, true))
    return std::nullopt;
  return worker_free{is_dry_, std::exchange(trouble_, {})};
}

} // namespace inbox::actors
