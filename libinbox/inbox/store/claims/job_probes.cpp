#include "inbox/store/claims/job_probes.hpp"

#include "inbox/statements/conditions.hpp"
#include "inbox/statements/insertion.hpp"
#include "inbox/statements/status.hpp"
#include "inbox/store/lock_waits.hpp"

namespace inbox::store {

namespace {

sql::fragment bound_time(time_point time) {
  return [time](sql::writer& out) { out.bind_value(time); };
}

/// The WHERE clause of the jobs that a claim may take.
sql::fragment where_claimable(const table& jobs, time_point now) {
  return [&jobs, now](sql::writer& out) {
    const auto has_passed = [&](column_role role) {
      return sql::expression(jobs.find(role), "($ IS NULL OR $ <= ?)",
                             bound_time(now));
    };
    out.where({sql::literal("1 = 1"), sql::of_group(jobs),
               sql::not_processed(jobs), has_passed(column_role::retry_after),
               has_passed(column_role::locked_until)});
  };
}

class claim_probe {
public:
  claim_probe(const executor& queue, time_point now)
    : queue_{queue}, jobs_{*queue.of.jobs}, now_{now} {}

  expected<std::vector<unclaimable_job>> run(std::span<const value> ids) {
    if (jobs_.kind() == form::row_lock || jobs_.has_custom(event::claim)
        || (!jobs_.has(column_role::locked_until)
            && !jobs_.has(column_role::attempt)
            && !jobs_.has(column_role::status)))
      return found_; // the claim writes nothing that is known here
    const lock_wait_limit limit{queue_.database, brief_lock_wait};
    return roll_back_after([this] {
             return queue_.execute("UPDATE {jobs}? WHERE 1 = 0", {changes()});
           })
      .and_then([&] {
        return in_chunks(ids, [this](auto some, auto) { return search(some); });
      })
      .transform([this] { return std::move(found_); });
  }

private:
  expected<void> search(std::span<const value> ids) {
    auto done = roll_back_after([&] { return claim(ids); });
    if (done
        || (done.error().code() != errc::busy && !done.error().is_refusal()))
      return done;
    if (ids.size() == 1) {
      found_.push_back({.id = ids.front(), .why = std::move(done.error())});
      return {};
    }
    return search(ids.first(ids.size() / 2)).and_then([&] {
      return search(ids.subspan(ids.size() / 2));
    });
  }

  [[nodiscard]] expected<void> claim(std::span<const value> ids) const {
    return queue_
      .run("SELECT {id} FROM {jobs}? AND {id} IN (?)?",
           {where_claimable(jobs_, now_), ids, for_update(queue_.sql, true)})
      .and_then([this](const execution& found) -> expected<void> {
        const auto locked = first_values(*found.rows);
        if (locked.empty())
          return {};
        return queue_.execute("UPDATE {jobs}? WHERE {id} IN (?)",
                              {changes(), std::span<const value>{locked}});
      });
  }

  [[nodiscard]] sql::fragment changes() const {
    return [this](sql::writer& out) {
      out.set({sql::assign(jobs_.find(column_role::locked_until),
                           bound_time(lease_end(now_, *queue_.of.queue))),
               sql::expression(jobs_.find(column_role::attempt),
                               "$ = CASE WHEN $ < 32767 THEN $ + 1 ELSE $ END"),
               sql::set_running(jobs_)});
    };
  }

  expected<void>
  roll_back_after(const std::function<expected<void>()>& work) const {
    expected<void> result;
    const auto ended = transact(queue_.database, [&]() -> expected<void> {
      result = work();
      return refuse(errc::interrupted, "a probe is never committed");
    });
    return ended.error().code() == errc::interrupted ? result : ended;
  }

  const executor& queue_;
  const table& jobs_;
  time_point now_;
  std::vector<unclaimable_job> found_;
};

} // namespace

expected<std::vector<value>> first_due_jobs(const executor& queue,
                                            time_point now, std::size_t limit) {
  const auto& jobs = *queue.of.jobs;
  const sql::fragment ending = [&](sql::writer& out) {
    out.order_by({sql::named(jobs.find(column_role::priority)),
                  sql::named(jobs.find(column_role::retry_after)),
                  sql::named(&jobs.id())});
    out.text(" LIMIT " + std::to_string(limit));
  };
  return queue
    .run("SELECT {id} FROM {jobs}??", {where_claimable(jobs, now), ending})
    .transform(
      [](const execution& found) { return first_values(*found.rows); });
}

expected<std::vector<unclaimable_job>>
find_unclaimable(const executor& queue, std::span<const value> ids,
                 time_point now) {
  return claim_probe{queue, now}.run(ids);
}

expected<std::size_t> hash_content(const executor& queue, const value& id) {
  const auto& jobs = *queue.of.jobs;
  const auto content = jobs.is_row_mode() ? column_role::data
                                          : column_role::payload;
  std::vector<table_column> columns{jobs.id()};
  std::ranges::copy_if(
    jobs.stored(), std::back_inserter(columns),
    [content](const table_column& column) { return column.role == content; });
  const sql::fragment names = [&](sql::writer& out) { out.names(columns); };
  return queue.rows("SELECT ? FROM {jobs} WHERE {id} = ?", {names, id})
    .transform([](const std::vector<row>& found) {
      std::size_t hash = 0;
      for (const auto& job : found)
        for (std::size_t at = 0; at < job.size(); ++at)
          hash = (hash * 31) + value_hash{}(job.at(at));
      return hash;
    });
}

} // namespace inbox::store
