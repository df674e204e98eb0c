#include "inbox/checks/status_column.hpp"

#include <algorithm>
#include <array>

#include "inbox/statements/conditions.hpp"
#include "inbox/store/executor.hpp"
#include "inbox/table/detail/status_values.hpp"
#include "inbox/table/standard_table.hpp"
#include "inbox/values/text/letter_case.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox {

namespace {

/// Keeps the start quick on a large table.
constexpr std::int64_t most_status_rows = 100'000;
constexpr std::size_t most_statuses_shown = 6;
constexpr std::size_t longest_status_shown = 30;

/// Words that a job's status has, and a postal address does not.
constexpr auto job_status_words = std::to_array<std::string_view>(
  {"pending",  "queued",  "waiting",    "ready",     "available", "scheduled",
   "created",  "running", "processing", "progress",  "active",    "done",
   "complete", "finish",  "succe",      "processed", "sent",      "fail",
   "error",    "dead",    "cancel"});

bool has_status_word(const std::string& text) {
  const auto lower = in_lower_case(text);
  return std::ranges::any_of(job_status_words, [&lower](std::string_view word) {
    return lower.find(word) != std::string::npos;
  });
}

bool may_be_unmapped_status(const table& described,
                            const stored_column& stored) {
  const auto name = in_lower_case(stored.name);
  const auto* column = find_named(described.columns(), stored.name);
  return (name.ends_with("status") || name.ends_with("state"))
         && can_play(stored.type, column_role::status) && !stored.is_computed
         && (column == nullptr || column->role >= column_role::data);
}

/// The rows that the queue would run, now or when they are due.
struct status_counts {
  std::int64_t rows = 0;
  std::string by_value; ///< "done: 2, pending: 1"
};

status_counts status_counts_in(const row_set& found) {
  status_counts counts;
  for (std::size_t at = 0; at < found.size(); ++at) {
    const auto rows = found.at(at, 1).as_integer().value_or(0);
    counts.rows += rows;
    if (at < most_statuses_shown)
      counts.by_value += (at == 0 ? "" : ", ")
                         + to_printable(found.at(at, 0).to_display(),
                                        longest_status_shown)
                         + ": " + std::to_string(rows);
  }
  if (found.size() > most_statuses_shown)
    counts.by_value += ", ...";
  return counts;
}

expected<status_counts> count_by_status(connection& link, const dialect& sql,
                                        const subscription& queue,
                                        const std::string& column) {
  const sql::fragment status = [&](sql::writer& out) { out.name(column); };
  return store::executor{link, sql, queue}
    .run("SELECT inbox_status, count(*) FROM (SELECT ? AS inbox_status "
         "FROM {jobs} WHERE {in_queue} AND {processed_at} IS NULL LIMIT ?) AS "
         "jobs GROUP BY inbox_status ORDER BY 2 DESC, 1",
         {status, sql::literal(std::to_string(most_status_rows))})
    .transform(
      [](const execution& found) { return status_counts_in(*found.rows); });
}

/// @pre the table has a status and a processed_at column.
expected<execution> count_unclaimable(connection& link, const dialect& sql,
                                      const subscription& queue) {
  // The standard table has an index of each queue's finished jobs.
  return store::executor{link, sql, queue}.run(
    is_standard_table(queue.description)
      ? "SELECT count(*) FROM (SELECT {status} FROM {jobs} WHERE {in_queue} "
        "AND {processed_at} IS NOT NULL ORDER BY {processed_at} DESC LIMIT ?) "
        "AS jobs WHERE ?"
      : "SELECT count(*) FROM (SELECT {status}, {processed_at}, {group} "
        "FROM {jobs} ORDER BY {id} DESC LIMIT ?) AS jobs "
        "WHERE {processed_at} IS NOT NULL AND ? AND {in_queue}",
    {sql::literal(std::to_string(most_status_rows)),
     sql::has_unfinished_status(queue.description)});
}

/// A name such as "state" or "http_status" needs more evidence than "status".
bool looks_like_status(const stored_column& stored,
                       const status_counts& counts) {
  const auto name = in_lower_case(stored.name);
  const bool is_of_job = name.starts_with("job") || name.starts_with("task");
  const bool has_no_words = counts.rows == 0
                            || stored.type == column_type::integer;
  return name == "status" || is_of_job || (name == "state" && has_no_words)
         || has_status_word(stored.initial + stored.declared + counts.by_value);
}

finding unmapped_status(const table& described, const stored_column& stored,
                        const expected<status_counts>& counts) {
  const auto name = to_printable(stored.name, job_statuses::longest + 1);
  auto text = "column \"" + name + "\" of " + described.name().qualified()
              + " looks like a status but plays no role, so jobs run whatever "
                "their status";
  if (!described.has(column_role::processed_at)
      && !described.has_custom(event::ack))
    text += " and are then deleted";
  if (counts) {
    text += std::string{": "}
            + (counts->rows == most_status_rows ? "at least " : "")
            + std::to_string(counts->rows)
            + (counts->rows == 1 ? " row" : " rows") + " would run";
    if (counts->rows > 0)
      text += " (" + counts->by_value + ")";
  }
  return {.check = "status",
          .how = finding::level::advice,
          .text = std::move(text),
          .fix = "add status = \"" + name
                 + "\" to the queue's columns (in C++, role::status), and "
                   "status_values unless they are pending, running, done and "
                   "failed"};
}

/// MySQL lists the values of an ENUM in its type. Outside strict mode it would
/// store an empty text for any other.
bool enum_lacks(const stored_column& stored, const value& status) {
  const auto declared = in_lower_case(stored.declared);
  const auto literal = in_lower_case(detail::status_literal(status));
  return declared.starts_with("enum(")
         && declared.find("(" + literal) == std::string::npos
         && declared.find("," + literal) == std::string::npos;
}

} // namespace

std::optional<finding> check_status_column(const table& described,
                                           const stored_column& stored) {
  const auto& statuses = described.status_values();
  // MySQL compares a text with a number as numbers, so 0 would match each text.
  const bool is_other_type = (stored.type == column_type::integer
                              || stored.type == column_type::text)
                             && stored.type != detail::status_type(statuses);
  for (const auto& status : detail::all_statuses(statuses))
    if (is_other_type || enum_lacks(stored, status))
      return finding{
        .check = "columns",
        .how = finding::level::fault,
        .text = "column \"" + stored.name + "\" of "
                + described.name().qualified() + " is of type "
                + stored.declared + " and cannot hold the status "
                + detail::status_literal(status),
        .fix = "set status_values to the values that the column holds"};
  return std::nullopt;
}

findings find_unmapped_status(connection& link, const dialect& sql,
                              const subscription& queue,
                              std::span<const stored_column> columns) {
  const auto& described = queue.description;
  // A custom claim decides by itself which rows run.
  if (described.has(column_role::status) || described.has_custom(event::claim))
    return {};
  findings found;
  for (const auto& stored : columns) {
    if (!may_be_unmapped_status(described, stored))
      continue;
    const auto counts = count_by_status(link, sql, queue, stored.name);
    if (looks_like_status(stored, counts.value_or(status_counts{})))
      found.push_back(unmapped_status(described, stored, counts));
  }
  return found;
}

findings find_unclaimable_jobs(connection& link, const dialect& sql,
                               const subscription& queue) {
  const auto& described = queue.description;
  const auto* finished = described.find(column_role::processed_at);
  if (!finished || !described.has(column_role::status)
      || described.has_custom(event::claim))
    return {};
  // The other checks report a table that cannot be read.
  const auto found = count_unclaimable(link, sql, queue);
  const auto jobs = found && found->rows->size() > 0
                      ? found->rows->at(0, 0).as_integer().value_or(0)
                      : 0;
  if (jobs == 0)
    return {};
  return {
    {.check = "status",
     .how = finding::level::advice,
     .text
     = std::to_string(jobs) + (jobs == 1 ? " job" : " jobs")
       + " with the ready or running status will never run, because column \""
       + finished->name + "\" is set",
     .fix = "set that column to NULL whenever you make a job ready again"}};
}

findings check_pruning(connection& link, const dialect& sql,
                       const subscription& queue) {
  const auto& described = queue.description;
  if (!queue.settings.keep_finished)
    return {};
  // EXPLAIN needs the statement's privileges, but fires no trigger.
  const auto planned = link.execute(
    "EXPLAIN DELETE FROM " + sql.quote_table(described.name()) + " WHERE 1 = 0",
    {});
  if (planned || planned.error().is_session_lost())
    return {};
  return {{.check = "pruning",
           .how = finding::level::advice,
           .text = "keep_finished is set, but finished jobs cannot be deleted: "
                   + planned.error().message(),
           .fix = "grant DELETE on " + described.name().qualified()}};
}

} // namespace inbox
