#include "inbox/store/finished_jobs.hpp"

#include <algorithm>

#include "inbox/store/mender.hpp"

namespace inbox {

namespace {

/// Limits of a batch that pages past refused jobs. A stopping service waits for
/// the batch, and each refused job costs a transaction.
constexpr std::size_t max_pages_read = 50;
constexpr std::size_t max_pages_deleted = 10;

/// Deletes jobs from at most `pages` pages.
expected<pruned_batch> prune_pages(connection& link, const dialect& sql,
                                   const subscription& queue,
                                   const mending_statements& statements,
                                   time_point cutoff, std::size_t pages) {
  bool is_full = false;
  // The callback runs only after a full page.
  const auto continues = [&](std::uint64_t deleted) {
    if (--pages > 0 && deleted < max_pages_deleted * statements.page)
      return true;
    is_full = deleted > 0;
    return false;
  };
  const mending_options options{.now = cutoff, .goes_on = continues};
  const mending what{.of = queue, .which = mending::rows::finished};
  return mender{link, sql, statements, what, options}.all().map(
    [&is_full](change_result deleted) {
      return pruned_batch{.deleted = std::move(deleted), .is_full = is_full};
    });
}

} // namespace

expected<finished_jobs> finished_jobs::make(const dialect& sql,
                                            subscription queue) {
  auto statements = sql.mend({.of = queue, .which = mending::rows::finished});
  if (!statements)
    return tl::make_unexpected(
      std::move(statements.error()).in_subscription(queue.name));
  return finished_jobs{sql, std::move(queue), std::move(*statements)};
}

expected<pruned_batch> finished_jobs::prune_batch(connection& link,
                                                  time_point now) const {
  const auto cutoff = now - std::min(*queue_.settings.keep_finished, max_delay);
  // In id order, the database would read every finished job to find none.
  auto unordered = statements_;
  unordered.first = statements_.unordered;
  auto first = prune_pages(link, *sql_, queue_, unordered, cutoff, 1);
  if (!first || first->deleted.kept <= statements_.page / 2)
    return first;
  // Other errors, such as a missing privilege, would refuse every job.
  if (const auto& why = first->deleted.why;
      !why || why->code() != errc::constraint)
    return first;
  // Refused jobs, such as those that a foreign key refers to, would fill the
  // same page again. Only in id order can the query continue after them.
  return prune_pages(link, *sql_, queue_, statements_, cutoff, max_pages_read)
    .map([&first](pruned_batch rest) {
      rest.deleted.rows += first->deleted.rows;
      return rest;
    });
}

duration finished_jobs::pause_after(bool is_full,
                                    duration elapsed) const noexcept {
  if (is_full)
    return elapsed;
  const auto interval = std::clamp<duration>(*queue_.settings.keep_finished, 1s,
                                             1min);
  return std::max(interval, 100 * elapsed);
}

} // namespace inbox
