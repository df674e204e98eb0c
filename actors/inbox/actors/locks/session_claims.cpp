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
  const bool looks_again = rows == 0
                           && (order.since || order.turns || freed_keys);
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

std::optional<claim_order>
session_work::plan_claim(std::span<const settlement> ends, instant now) {
  auto& book = *of_->book;
  claim_order order{++claims_, apart_ > 0 ? 1 : share_};
  if (!book.policy->lock()->plan(order, now)) {
    if (book.policy->options().has_queue_limit)
      of_->counters->on_claim(0, order.limit);
    news_.has_step = is_dry_ = true;
    if (claims_ == 1) {
      news_.first = claimed{order_, 1, 0};
      is_told_ = true;
    }
    return std::nullopt;
  }
  apart_ -= apart_ > 0 ? 1 : 0;
  ordered_ = now;
  const std::lock_guard guard{book.mutex};
  if (uses_cursor_) {
    cursor_.place(book.cursor, ends, now, claims_ == 1);
    order.after = cursor_.after();
  }
  if (of_->statements->has_marked_claims()) {
    marked_ = ++book.claims;
    order.since = book.mark.begin(marked_, now);
    order.skips_keyless = order.since && queue().settings.ordered_by_key;
  }
  return order;
}

void session_work::report_claim(const trip& request, const trip_result& result,
                                instant now) {
  auto& policy = *of_->book->policy;
  const auto& options = policy.options();
  // Marks can wait for many claims, which spares the claimer the messages.
  news_.has_step = options.turns || options.has_queue_limit
                   || (options.has_marks && claims_ % 64 == 0);
  if (!result.claim || !*result.claim)
    return policy.lock()->on_failed(*request.claim);
  const auto& came = **result.claim;
  claims::claim_report report{
    .jobs = static_cast<std::uint32_t>(came.rows->size()),
    .is_full = came.rows->size() >= came.asked};
  if (request.settlements.empty())
    report.poll_time = now - ordered_;
  policy.on_claimed(*request.claim, std::move(report), came.rows, now);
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
