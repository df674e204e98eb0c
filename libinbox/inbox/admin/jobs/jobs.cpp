#include <algorithm>
#include <limits>

#include "inbox/admin/jobs/search_reader.hpp"
#include "inbox/checks/examine.hpp"
#include "inbox/store/durable/actors.hpp"
#include "inbox/store/durable/mail_view.hpp"

namespace inbox {

namespace {

using detail::admin_call;
using detail::or_no_dead_letters;

bool is_discarded_state(const value_view& cell) {
  return cell.as_text() == "discarded";
}

job_state state_in(const value_view& cell) {
  if (is_discarded_state(cell))
    return job_state::processed;
  return parse_job_state(cell.as_text().value_or(""))
    .value_or(job_state::delayed);
}

/// Sums the rows of `sum_job_counts` by their attempts too.
queue_stats stats_in(const row_set& rows, const table& of) {
  auto stats = sum_job_counts(rows);
  // Shorter texts come first, which sorts numbers by value.
  std::map<std::pair<std::size_t, std::string>, std::uint64_t> attempts;
  for (std::size_t at = 0; at < rows.size(); ++at) {
    const auto state = state_in(rows.at(at, 0));
    const auto count = to_count(rows.at(at, 2));
    const auto attempt = rows.at(at, 1).to_display();
    if (state != job_state::processed && !rows.at(at, 1).is_null())
      attempts[{attempt.size(), attempt}] += count;
    if (const auto made = attempts_made(of, rows.at(at, 1), state);
        state != job_state::processed && !made.is_null())
      stats.attempts_made[to_count(made)] += count;
  }
  for (const auto& [attempt, count] : attempts)
    stats.attempts.emplace_back(attempt.second, count);
  return stats;
}

/// Unset if the table cannot have jobs in that state.
std::optional<statement> preview_of(const look_statements& statements,
                                    job_state state) {
  switch (state) {
    case job_state::delayed: return statements.list_delayed;
    case job_state::processed: return statements.list_processed;
    case job_state::dead: return statements.list_dead;
    default: return statements.list_first;
  }
}

expected<shared_rows> read_jobs(const admin_call& call,
                                const look_statements& statements,
                                const list_options& options) {
  const bool by_id = options.order == job_order::id;
  if (options.limit == 0)
    return refuse(errc::invalid_setting, "limit is 0; set it to 1 or more");
  if (options.after && !by_id)
    return refuse(errc::invalid_setting,
                  "only lists in id order have pages; set order to "
                  "job_order::id, or leave after unset");
  if (options.order != job_order::preview)
    return call.read_page({.what = admin_query::kind::list_jobs,
                           .state = options.state,
                           .limit = options.limit,
                           .by_id = by_id},
                          options.after);
  const auto preview = preview_of(statements,
                                  options.state.value_or(job_state::ready));
  return preview ? call.read(*preview) : std::make_shared<const row_set>();
}

job_page page_of(const shared_rows& rows, const table& of,
                 const list_options& options) {
  job_page page;
  auto& jobs = page.jobs;
  for (std::size_t at = 0; at < rows->size() && jobs.size() < options.limit;
       ++at)
    if (!options.state || state_in(rows->at(at, 2)) == options.state)
      jobs.push_back(detail::read_job_summary({rows, at}, of));
  if (options.order == job_order::id && jobs.size() == options.limit)
    page.next = jobs.back().id;
  return page;
}

expected<std::optional<row>> find_job(const admin_call& call,
                                      const look_statements& statements,
                                      const value& id, job_location where) {
  const bool is_dead = where == job_location::dead_letters;
  if (is_dead && !statements.find_dead)
    return std::nullopt;
  return (is_dead ? or_no_dead_letters(call.read(*statements.find_dead, id),
                                       call.queue)
                  : call.read(statements.find_row, id))
    .and_then([&](const shared_rows& rows) -> expected<std::optional<row>> {
      if (rows->size() > 0)
        return row{rows, 0};
      if (where != job_location::anywhere)
        return std::nullopt;
      return find_job(call, statements, id, job_location::dead_letters);
    });
}

} // namespace

queue_stats sum_job_counts(const row_set& rows) {
  queue_stats stats;
  for (std::size_t at = 0; at < rows.size(); ++at) {
    const auto state = state_in(rows.at(at, 0));
    const auto count = to_count(rows.at(at, 2));
    stats.counts[static_cast<std::size_t>(state)] += count;
    stats.discarded += is_discarded_state(rows.at(at, 0)) ? count : 0;
    const auto age = rows.at(at, 3).as_real();
    if (state == job_state::ready && age)
      stats.oldest_ready_seconds = std::max(
        stats.oldest_ready_seconds.value_or(0), *age);
  }
  return stats;
}

job_summary detail::read_job_summary(const row& listed, const table& jobs) {
  return {
    .id = value::copy_of(listed.at(0)),
    .group = value::copy_of(listed.at(1)),
    .state = state_in(listed.at(2)),
    .attempt = value::copy_of(listed.at(3)),
    .retry_after = to_time_value(listed.at(4)),
    .locked_until = to_time_value(listed.at(5)),
    .processed_at = to_time_value(listed.at(6)),
    .last_error = value::copy_of(listed.at(7)),
    .attempts_made = attempts_made(jobs, listed.at(3), state_in(listed.at(2))),
    .is_discarded = is_discarded_state(listed.at(2))};
}

value attempts_made(const table& of, const value_view& stored,
                    job_state state) {
  const auto count = stored.as_integer();
  if (!count)
    return {};
  const auto counted = std::max(*count, of.attempts_from())
                       - of.attempts_from();
  // The row lock form counts an attempt when it ends, and counts the last one
  // only in a column that starts at 0.
  const bool has_ended = state == job_state::processed
                         || state == job_state::dead;
  const bool lacks_one = of.kind() == form::row_lock
                         && (state == job_state::in_work
                             || (has_ended && of.attempts_from() == 1));
  return lacks_one && counted < std::numeric_limits<std::int64_t>::max()
           ? counted + 1
           : counted;
}

expected<queue_stats> admin::stats(const subscription& queue) {
  return run(queue, [&](const admin_call& call) -> expected<queue_stats> {
    const auto statements = call.sql.look(queue);
    const auto rows = statements.and_then([&](const auto&) {
      return call.read({.what = admin_query::kind::count_jobs});
    });
    if (!rows)
      return std::unexpected(rows.error());
    auto stats = stats_in(**rows, queue.description);
    store::count_idle_actors(call.tables(), stats);
    stats.mail = store::count_mail(call.tables());
    if (!statements->count_dead)
      return stats;
    return or_no_dead_letters(call.read(*statements->count_dead), queue)
      .transform([&](const shared_rows& dead) {
        if (dead->size() > 0)
          stats.counts[static_cast<std::size_t>(job_state::dead)] = to_count(
            dead->at(0, 0));
        return stats;
      });
  });
}

expected<job_page> admin::list(const subscription& queue,
                               const list_options& options) {
  return run(queue, [&](const admin_call& call) {
    return call.sql.look(queue).and_then([&](const look_statements& look) {
      auto found = read_jobs(call, look, options);
      if (options.state == job_state::dead)
        found = or_no_dead_letters(std::move(found), queue);
      return found.transform([&](const shared_rows& rows) {
        auto page = page_of(rows, queue.description, options);
        page.hides_work = queue.description.kind() == form::row_lock
                          && !look.count_locked;
        return page;
      });
    });
  });
}

expected<std::optional<row>> admin::show(const subscription& queue,
                                         const value& id, job_location where) {
  return run(queue, [&](const admin_call& call) {
    return read_ids({&id, 1}, call.link, queue).and_then([&](const auto& ids) {
      return call.sql.look(queue).and_then([&](const look_statements& look) {
        return find_job(call, look, ids.front(), where);
      });
    });
  });
}

expected<bool> admin::has_work(const subscription& queue) {
  return run(queue, [](const admin_call& call) {
    return call.read({.what = admin_query::kind::find_work})
      .transform([](const shared_rows& rows) { return rows->size() > 0; });
  });
}

expected<std::vector<table_column>> admin::columns(const subscription& queue) {
  return run(queue, [&](const admin_call& call) {
    return read_columns(call.link, queue);
  });
}

expected<std::vector<value>> admin::parse_ids(const subscription& queue,
                                              std::span<const value> ids) {
  return run(queue, [&](const admin_call& call) {
    return read_ids(ids, call.link, queue);
  });
}

} // namespace inbox
