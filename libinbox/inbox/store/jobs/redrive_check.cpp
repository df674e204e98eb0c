#include "inbox/store/jobs/redrive_check.hpp"

#include <algorithm>

#include "inbox/statements/conditions.hpp"
#include "inbox/store/durable/actor_messages.hpp"
#include "inbox/store/durable/set_aside.hpp"
#include "inbox/store/jobs/job_marks.hpp"

namespace inbox::store {

namespace {

/// A table of dead letters may lack columns.
sql::fragment dead_letter_column(const mending& change, column_role role) {
  const auto* column = change.of.description.find(role);
  const bool exists = column != nullptr
                      && (!change.changes_table()
                          || std::ranges::count(change.columns, column->name,
                                                &copied_column::here)
                               > 0);
  return exists ? sql::named(column) : sql::literal("NULL");
}

/// @param job its id, history, headers and run id.
std::optional<failure> why_it_stays_dead(const row& job, time_point now,
                                         bool is_named) {
  const auto id = job.at(0).to_display();
  const auto headers = text_at(job, 2);
  if (is_replaced(text_at(job, 1), headers))
    return failure{errc::constraint, "job " + id + " was "
                                       + std::string{replaced_reason}
                                       + ", so it must not run again"};
  if (!is_named
      && (text_at(job, 1).find(sender_was_told) != std::string::npos
          || headers.find(reply_header) != std::string::npos))
    return failure{
      errc::constraint,
      "the sender of job " + id
        + " was told that it has failed, and may have undone its "
          "part; if not, redrive it by its id, or all with --with-told"};
  const auto expiry = expiry_in(headers).value_or(std::nullopt);
  if (!expiry || now <= *expiry || !job.at(3).is_null())
    return std::nullopt;
  return failure{errc::constraint,
                 "job " + id + " expired at " + to_rfc3339(*expiry)
                   + "; enqueue it again if it should still run"};
}

} // namespace

expected<std::optional<failure>>
keep_redrivable(const executor& tables, const mending& change,
                std::vector<value>& ids, time_point now, bool are_named) {
  const auto& jobs = change.of.description;
  if (change.which != mending::rows::dead || change.to == nullptr
      || (!jobs.has(column_role::headers) && !jobs.has(column_role::history)))
    return std::nullopt;
  std::optional<failure> first;
  const auto leave_out = [&](const std::vector<row>& found) {
    for (const auto& job : found)
      if (const auto why = why_it_stays_dead(job, now, are_named)) {
        std::erase(ids, value::copy_of(job.at(0)));
        first = first.value_or(*why);
      }
  };
  const auto read = [&](std::span<const value> some, std::size_t) {
    return tables
      .rows("SELECT {id}, ?, ?, ? FROM ? WHERE {id} IN (?)",
            {dead_letter_column(change, column_role::history),
             dead_letter_column(change, column_role::headers),
             dead_letter_column(change, column_role::run_id), change.from(),
             some})
      .transform(leave_out);
  };
  const auto all = ids; // `leave_out` changes `ids` between the chunks.
  return in_chunks(all, read).transform([&first] { return first; });
}

} // namespace inbox::store
