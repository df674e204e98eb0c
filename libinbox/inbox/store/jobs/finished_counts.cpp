#include "inbox/store/jobs/finished_counts.hpp"

#include <utility>

#include "inbox/statements/bindings.hpp"
#include "inbox/statements/conditions.hpp"
#include "inbox/statements/exact_text.hpp"
#include "inbox/statements/plan_hints.hpp"

namespace inbox::store {

namespace {

/// Limits the statements of one refresh.
constexpr std::size_t max_spans_read = 250;
constexpr std::size_t spans_with_dead_read = 5;

sql::fragment finished_between(bool has_from, bool has_until) {
  return [=](sql::writer& out) {
    out.text("finished_at IS NOT NULL");
    if (has_from)
      out.text(" AND finished_at > ").bind(placeholder::meaning::ids);
    if (has_until)
      out.text(" AND finished_at <= ").bind(placeholder::meaning::ids);
  };
}

/// A ready or running row that has a finish time counts as processed.
statement count_finished(const dialect& speaks, const table& jobs,
                         const sql::fragment& which) {
  sql::writer out{speaks};
  out.text("SELECT count(CASE WHEN ").put(sql::has_finished_status(jobs));
  out.text(" OR (finished_at IS NOT NULL AND ");
  out.put(sql::has_unfinished_status(jobs)).text(") THEN 1 END), ");
  out.text("count(CASE WHEN ").put(sql::has_dead_status(jobs));
  out.text(" THEN 1 END), count(CASE WHEN ");
  out.put(sql::has_status(jobs, {jobs.status_values().discarded}));
  out.text(" THEN 1 END) FROM ").name(jobs.name());
  return out.where({sql::of_group(jobs), which}).finish();
}

finished_counts::totals totals_in(const execution& found) {
  const auto number = [&found](std::size_t column) {
    return static_cast<std::uint64_t>(
      found.rows->at(0, column).as_integer().value_or(0));
  };
  return {.processed = number(0), .dead = number(1), .discarded = number(2)};
}

void add_to(finished_counts::totals& sum, const finished_counts::totals& more) {
  sum.processed += more.processed;
  sum.dead += more.dead;
  sum.discarded += more.discarded;
}

} // namespace

finished_counts::finished_counts(const dialect& sql, subscription queue,
                                 std::size_t jobs_per_span)
  : queue_{std::move(queue)},
    count_undated_{count_finished(sql, queue_.description,
                                  sql::literal("finished_at IS NULL"))} {
  const auto& jobs = queue_.description;
  for (const std::size_t from : {0, 1}) {
    sql::writer out{sql};
    out.text("SELECT finished_at FROM ").name(jobs.name());
    out.where(
      {sql::of_group_for_range(jobs), finished_between(from == 1, false)});
    out.text(" ORDER BY queue, finished_at LIMIT 1 OFFSET ");
    find_span_end_[from] = out.put(sql::hidden_offset(jobs_per_span)).finish();
    for (const std::size_t until : {0, 1})
      count_span_[from][until] = count_finished(
        sql, jobs, finished_between(from == 1, until == 1));
  }
}

expected<finished_counts::totals>
finished_counts::count(connection& link, const value& from,
                       const value& until) const {
  const std::array bounds{from.is_null() ? until : from, until};
  return execute(link,
                 count_span_[from.is_null() ? 0 : 1][until.is_null() ? 0 : 1],
                 queue_, bounds)
    .transform(totals_in);
}

expected<void> finished_counts::add_spans(connection& link) {
  for (std::size_t read = 0; read < max_spans_read; ++read) {
    const auto last = execute(link,
                              find_span_end_[counted_until_.is_null() ? 0 : 1],
                              queue_, {&counted_until_, 1});
    if (!last || last->rows->size() == 0)
      return last.transform([](const execution&) {});
    const auto until = value::copy_of(last->rows->at(0, 0));
    const auto jobs = count(link, counted_until_, until);
    if (!jobs)
      return std::unexpected(jobs.error());
    spans_.push_back({.from = counted_until_, .until = until, .jobs = *jobs});
    counted_until_ = until;
  }
  return {};
}

template <class Predicate>
expected<void> finished_counts::recount(connection& link, std::size_t& next,
                                        std::size_t at_least,
                                        Predicate is_wanted) {
  std::size_t unchanged = 0;
  for (std::size_t seen = 0, read = 0;
       seen < spans_.size() && unchanged < at_least && read < max_spans_read;
       ++seen) {
    auto& one = spans_[next++ % spans_.size()];
    if (!is_wanted(one.jobs))
      continue;
    const auto jobs = count(link, one.from, one.until);
    if (!jobs)
      return std::unexpected(jobs.error());
    ++read;
    unchanged += std::exchange(one.jobs, *jobs) == *jobs ? 1 : 0;
  }
  return {};
}

expected<finished_counts::totals> finished_counts::refresh(connection& link) {
  const std::lock_guard lock{mutex_};
  std::size_t oldest = 0;
  return recount(link, oldest, 1,
                 [](const totals& jobs) { return jobs.processed > 0; })
    .and_then([&] {
      return recount(link, next_with_dead_, spans_with_dead_read,
                     [](const totals& jobs) { return jobs.dead > 0; });
    })
    .and_then([&] {
      return recount(link, next_in_turn_, 1,
                     [](const totals&) { return true; });
    })
    .and_then([&] { return add_spans(link); })
    .and_then([&] { return count(link, counted_until_, {}); })
    .and_then([&](totals sum) {
      std::erase_if(spans_,
                    [](const span& one) { return one.jobs == totals{}; });
      for (const auto& one : spans_)
        add_to(sum, one.jobs);
      return execute(link, count_undated_, queue_)
        .transform(totals_in)
        .transform([&sum](const totals& undated) {
          add_to(sum, undated);
          return sum;
        });
    });
}

} // namespace inbox::store
