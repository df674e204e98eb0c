#include "inbox/store/jobs/finished_jobs.hpp"

#include <algorithm>

#include "inbox/statements/conditions.hpp"
#include "inbox/statements/exact_text.hpp"
#include "inbox/store/executor.hpp"
#include "inbox/store/mender.hpp"
#include "inbox/store/schema/privileges.hpp"

namespace inbox {

namespace {

/// Limits of a batch that pages past refused jobs. A stopping service waits for
/// the batch, and each refused job costs a transaction.
constexpr std::size_t max_jobs_read = 10'000;
constexpr std::size_t max_jobs_deleted = 2000;

/// Deletes jobs from at most `pages` pages.
expected<pruned_batch>
prune_pages(connection& link, const dialect& sql, const subscription& queue,
            const mending_statements& statements, time_point cutoff,
            std::size_t pages, const statement& first, const value& from = {}) {
  bool is_full = false;
  // The callback runs only after a full page.
  const auto continues = [&](std::uint64_t deleted) {
    if (--pages > 0 && deleted < max_jobs_deleted)
      return true;
    is_full = deleted > 0;
    return false;
  };
  const mending_options options{.now = cutoff, .goes_on = continues};
  const mending what{.of = queue, .which = mending::rows::finished};
  return mender{link, sql, statements, what, options}
    .pages(first, from)
    .transform([&is_full](change_result deleted) {
      return pruned_batch{.deleted = std::move(deleted), .is_full = is_full};
    });
}

} // namespace

expected<finished_jobs> finished_jobs::make(const dialect& sql,
                                            subscription queue) {
  auto statements = sql.mend({.of = queue, .which = mending::rows::finished});
  if (!statements)
    return std::unexpected(
      std::move(statements.error()).in_subscription(queue.name));
  return finished_jobs{sql, std::move(queue), std::move(*statements)};
}

/// @returns whether a job is old enough.
expected<bool> finished_jobs::move_position(connection& link, time_point cutoff,
                                            store::prune_pace& pace) {
  const bool sweeps = position_.is_null() || pace.is_sweep_due();
  const sql::fragment from_position = [&](sql::writer& out) {
    if (!sweeps)
      out.text(" AND finished_at >= ").bind_value(position_);
  };
  const auto oldest = store::executor{link, *sql_, queue_}.rows(
    "SELECT finished_at FROM {jobs} WHERE ? AND ? AND "
    "finished_at <= ?? ORDER BY queue, finished_at LIMIT 1",
    {sql::of_group_for_range(queue_.description),
     sql::has_finished_status(queue_.description), cutoff, from_position});
  if (sweeps)
    pace.on_sweep(1);
  return oldest.transform([&](const std::vector<row>& found) {
    position_ = found.empty() ? cutoff : value::copy_of(found.front().at(0));
    return !found.empty();
  });
}

expected<pruned_batch> finished_jobs::prune_batch(connection& link,
                                                  time_point now,
                                                  store::prune_pace& pace) {
  const auto cutoff = now - std::min(*queue_.settings.keep_finished, max_delay);
  if (has_position_) {
    const auto has_old = move_position(link, cutoff, pace);
    if (!has_old)
      return std::unexpected(has_old.error());
    if (!*has_old)
      return pruned_batch{};
  }
  // In id order, the database would read every finished job to find none.
  auto first = prune_pages(link, *sql_, queue_, statements_, cutoff, 1,
                           statements_.unordered, position_);
  if (!first || first->deleted.kept <= statements_.page / 2)
    return first;
  // A missing privilege would refuse every job.
  if (const auto& why = first->deleted.why;
      !why || !why->is_refusal() || store::is_missing_privilege(*why))
    return first;
  // Refused jobs, such as those that a foreign key refers to, would fill the
  // same page again. Only in id order can the query continue after them.
  return prune_pages(link, *sql_, queue_, statements_, cutoff,
                     max_jobs_read / statements_.page, statements_.first)
    .transform([&first](pruned_batch rest) {
      rest.deleted.rows += first->deleted.rows;
      return rest;
    });
}

} // namespace inbox
