#include "inbox/admin/adopt/plan_statements.hpp"

#include "inbox/admin/adopt/planner.hpp"

namespace inbox::adopt {

namespace {

/// More than any queue name has.
constexpr std::size_t compared_characters = 1024;

/// ` WHERE a AND b`, without the empty conditions.
std::string where_clause(const std::vector<std::string>& conditions) {
  std::string text;
  for (const auto& condition : conditions)
    if (!condition.empty())
      append_item(text, condition, " AND ");
  return text.empty() ? text : " WHERE " + text;
}

std::string_view reason_for(column_role role) {
  switch (role) {
    case column_role::status: return "Says whether a job has run.";
    case column_role::retry_after: return "A failed job waits until this time.";
    case column_role::attempt:
      return "Counts attempts, for backoff and limits.";
    case column_role::locked_until:
      return "The lease: a crashed worker's job runs again after this time.";
    case column_role::processed_at: return "Says when a job finished.";
    default: return "Says why a job failed.";
  }
}

} // namespace

std::optional<std::string> plan_statements::existing(column_role role) const {
  const auto* column = plan_.find(role);
  if (!column || column->is_new)
    return std::nullopt;
  return sql_.quote(column->described.name);
}

std::string plan_statements::count(const conditions& all) const {
  return concat({"SELECT count(*) FROM (SELECT 1 AS inbox_one FROM ",
                 sql_.quote_table(plan_.table), where_clause(all), " LIMIT ",
                 std::to_string(count_limit), ") AS inbox_jobs"});
}

std::string plan_statements::update(const std::string& status,
                                    const conditions& all,
                                    const std::string& more) const {
  return concat({"UPDATE ", sql_.quote_table(plan_.table), " SET ",
                 sql_.quote(plan_.find(column_role::status)->described.name),
                 " = ", status_literal(status), more, where_clause(all), ";"});
}

std::string plan_statements::status_literal(const std::string& status) const {
  const auto type = plan_.find(column_role::status)->described.type;
  return type == column_type::integer && to_integer(status)
           ? status
           : surveyor_.text_literal(status);
}

std::string
plan_statements::has_status(const std::vector<std::string>& statuses) const {
  std::string list;
  for (const auto& status : statuses)
    append_item(list, status_literal(status));
  const auto name = sql_.quote(plan_.find(column_role::status)->described.name);
  return statuses.size() == 1 ? concat({name, " = ", list})
                              : concat({name, " IN (", list, ")"});
}

std::string
plan_statements::in_queues(std::span<const planned_queue> queues) const {
  const auto group = existing(column_role::group);
  if (!group || queues.empty())
    return {};
  std::string list;
  for (const auto& queue : queues)
    append_item(list, surveyor_.text_literal(queue.name));
  // The first test can use an index but may ignore case; the second is exact.
  return concat({*group, " IN (", list, ") AND ",
                 surveyor_.text_prefix(*group, compared_characters), " IN (",
                 list, ")"});
}

std::string plan_statements::is_true(const std::string& column) const {
  const auto& flag = *std::ranges::find(survey_.columns, column,
                                        &column_survey::name);
  auto name = sql_.quote(column);
  if (flag.stored.holds == std::vector{value_kind::boolean})
    return name;
  if (flag.stored.type != column_type::text
      && std::ranges::all_of(flag.values, [](const sampled_value& v) {
           return to_integer(v.text).has_value();
         }))
    return name + " <> 0";
  std::string words;
  for (const auto& word : names_in(vocabulary::false_words))
    append_item(words, surveyor_.text_literal(word));
  return concat({"lower(", name, ") NOT IN (", words, ")"});
}

std::string plan_statements::is_marked(const marker& tested) const {
  const auto name = sql_.quote(tested.column);
  const auto lease = existing(column_role::locked_until);
  switch (tested.when) {
    case marker::test::not_null: return name + " IS NOT NULL";
    case marker::test::is_true: return is_true(tested.column);
    case marker::test::is_false:
      return concat({"NOT (", is_true(tested.column), ")"});
    case marker::test::is_reached:
      return concat({name, " > 0 AND ", *existing(column_role::attempt),
                     plan_.attempts_from == 0 ? " >= " : " > ", name});
    case marker::test::is_running: break;
  }
  return has_status({plan_.statuses[running_state]})
         + (lease ? concat({" AND (", *lease, " IS NULL OR ",
                            surveyor_.has_passed(*lease), ")"})
                  : "");
}

/// @param counted its own column is not held against a job.
plan_statements::conditions
plan_statements::is_waiting(const marker* counted) const {
  conditions all;
  if (existing(column_role::status)) {
    auto statuses = plan_.requeued;
    statuses.push_back(plan_.statuses[ready_state]);
    statuses.push_back(plan_.statuses[running_state]);
    all.push_back(has_status(statuses));
  }
  if (const auto finished = existing(column_role::processed_at);
      finished && !(counted && sql_.quote(counted->column) == *finished))
    all.push_back(*finished + " IS NULL");
  if (!counted || !counted->is_excluded)
    for (const auto& other : plan_.markers)
      if (other.is_excluded)
        all.push_back(concat({"(", is_marked(other), ") IS NOT TRUE"}));
  return all;
}

std::string plan_statements::count_marked(const marker& counted) const {
  auto all = is_waiting(&counted);
  all.push_back(in_queues(plan_.queues));
  all.push_back(is_marked(counted));
  return count(all);
}

std::string plan_statements::count_due(const planned_queue& queue) const {
  auto all = is_waiting(nullptr);
  all.push_back(in_queues({&queue, 1}));
  for (const auto role : {column_role::retry_after, column_role::locked_until})
    if (const auto time = existing(role))
      all.push_back(
        concat({"(", *time, " IS NULL OR ", surveyor_.has_passed(*time), ")"}));
  return count(all);
}

std::string
plan_statements::count_with_status(const std::string& status) const {
  return count({has_status({status}), in_queues(plan_.queues)});
}

migration_step plan_statements::add_column(const planned_column& added) const {
  const auto role = added.described.role;
  const auto syntax = surveyor_.syntax();
  const auto definition
    = role == column_role::status
        ? "varchar(63) NOT NULL DEFAULT "
            + status_literal(plan_.statuses[ready_state])
      : role == column_role::attempt ? "integer NOT NULL DEFAULT 0"
      : role == column_role::last_error
        ? "text"
        : concat({syntax.time_type,
                  role == column_role::retry_after ? syntax.due_default : ""});
  return {.what = migration_step::kind::add_column,
          .reason = std::string{reason_for(role)},
          .sql = concat({"ALTER TABLE ", sql_.quote_table(plan_.table),
                         " ADD COLUMN ", sql_.quote(added.described.name), " ",
                         definition, ";"})};
}

migration_step plan_statements::requeue(const std::string& status) const {
  return {.what = migration_step::kind::update_rows,
          .reason = concat({"Jobs with the status ", shown(status), " run."}),
          .sql = update(plan_.statuses[ready_state],
                        {has_status({status}), in_queues(plan_.queues)})};
}

migration_step plan_statements::exclude(const marker& excluded) const {
  conditions all{is_marked(excluded)};
  std::string finish;
  if (existing(column_role::status)) {
    all.push_back(
      has_status({plan_.statuses[ready_state], plan_.statuses[running_state]}));
    all.push_back(in_queues(plan_.queues));
    // A CHECK constraint may demand the time along with a final status.
    if (const auto time = existing(column_role::processed_at))
      finish = concat({", ", *time, " = COALESCE(", *time, ", ",
                       surveyor_.syntax().now, ")"});
  } else { // The new column has to be right for every queue.
    all.push_back(has_status({plan_.statuses[ready_state]}));
  }
  return {.what = migration_step::kind::update_rows,
          .reason = concat({"Jobs that column ", shown(excluded.column),
                            " marks do not run."}),
          .sql = update(excluded_status(plan_, excluded), all, finish)};
}

migration_step plan_statements::mark_processed() const {
  return {.what = migration_step::kind::update_rows,
          .reason = "Finished jobs get the done status.",
          .sql = update(plan_.statuses[done_state],
                        {*existing(column_role::processed_at) + " IS NOT NULL",
                         has_status({plan_.statuses[ready_state]})})};
}

migration_step plan_statements::fill_processed_at() const {
  const auto time = sql_.quote(
    plan_.find(column_role::processed_at)->described.name);
  return {
    .what = migration_step::kind::update_rows,
    .reason = "Claims skip old done and dead jobs, and pruning finds them.",
    .sql = concat({"UPDATE ", sql_.quote_table(plan_.table), " SET ", time,
                   " = ", surveyor_.syntax().now,
                   where_clause({has_status({plan_.statuses[done_state],
                                             plan_.statuses[dead_state]}),
                                 time + " IS NULL"}),
                   ";"})};
}

migration_step plan_statements::add_id_index() const {
  const auto& table = plan_.table;
  const auto name = "inbox_id_" + table.name();
  const auto target
    = surveyor_.syntax().index_in_schema && !table.schema().empty()
        ? concat({sql_.quote(table.schema()), ".", sql_.quote(name), " ON ",
                  sql_.quote(table.name())})
        : concat({sql_.quote(name), " ON ", sql_.quote_table(table)});
  return {.what = migration_step::kind::add_index,
          .reason = "Workers find a job by its id.",
          .sql = concat(
            {"CREATE INDEX ", target, " (", *existing(column_role::id), ");"})};
}

migration_step plan_statements::add_claim_index(std::string create) const {
  for (const auto& name : survey_.index_names)
    if (const auto at = create.find(sql_.quote(name) + " ON ");
        at != create.npos)
      create.replace(at, sql_.quote(name).size(), sql_.quote("inbox_" + name));
  return {.what = migration_step::kind::add_index,
          .reason = "Claims find the next jobs without reading the table.",
          .sql = std::move(create)};
}

} // namespace inbox::adopt
