#include "inbox/sql/search.hpp"

#include "inbox/sql/search_passes.hpp"
#include "inbox/statements/admin_query.hpp"
#include "inbox/statements/plan_hints.hpp"
#include "inbox/table/standard_table.hpp"

namespace inbox::sql {

namespace {

/// The same number as `job_preview::payload_length`.
constexpr auto preview_form = "substr(?, 1, 200)";

fragment search_argument(std::size_t position) {
  return [position](writer& out) {
    out.bind({.what = placeholder::meaning::value,
              .column = static_cast<std::uint16_t>(position)});
  };
}

/// 1 if every condition holds, and otherwise 0.
fragment flag_of(std::vector<fragment> conditions) {
  return [conditions = std::move(conditions)](writer& out) {
    out.text("CASE WHEN 1 = 1");
    for (const auto& condition : conditions)
      if (condition)
        out.text(" AND ").put(condition);
    out.text(" THEN 1 ELSE 0 END");
  };
}

/// Makes a pass for each key column, because an OR of the two would need a
/// bitmap scan, and connections to Postgres have those turned off.
std::vector<search_pass> split_by_key(const std::vector<search_pass>& passes,
                                      const table& jobs,
                                      const std::vector<column_role>& roles) {
  const auto key = search_argument(search_query::key);
  std::vector<search_pass> split;
  for (auto pass : passes)
    for (const auto role : roles) {
      split.push_back(pass);
      split.back().scope.push_back(expression(jobs.find(role), "$ = ?", key));
      // The next column's pass must not find the same job again.
      pass.filters.push_back(
        expression(jobs.find(role), "($ = ?) IS NOT TRUE", key));
    }
  return split;
}

fragment time_bound(const inspection& queue, const table_column& column,
                    search_query::argument end) {
  return [&queue, &column, end](writer& out) {
    out.text(queue.instant_function).text("(").name(column);
    out.text(end == search_query::from ? ") >= " : ") < ");
    out.text(queue.instant_function).text("(").put(search_argument(end));
    out.text(")");
  };
}

/// MySQL starts an index scan only at plain comparisons, not at one of rows.
void put_key_comparisons(writer& out, const search_pass& pass) {
  const auto& keys = pass.sort_keys;
  for (std::size_t at = 0; at < keys.size(); ++at) {
    const auto last = search_argument(search_query::first_sort_key + at);
    out.put(expression(keys[at], pass.descending ? "($ < ?" : "($ > ?", last));
    if (at + 1 < keys.size())
      out.put(expression(keys[at], " OR $ = ? AND ", last));
  }
  out.text(std::string(keys.size(), ')'));
}

/// The job comes after the last one that was scanned.
fragment follows_cursor(const search_pass& pass) {
  return [&pass](writer& out) {
    if (out.speaks().name() == "mysql")
      return put_key_comparisons(out, pass);
    std::vector<fragment> keys;
    std::vector<fragment> values;
    for (const auto* key : pass.sort_keys) {
      values.push_back(
        search_argument(search_query::first_sort_key + keys.size()));
      keys.push_back(named(key));
    }
    // An index of finished jobs may have only the first key.
    if (pass.descending && keys.size() > 1)
      out.put(keys.front()).text(" <= ").put(values.front()).text(" AND ");
    out.text("(").list(keys).text(pass.descending ? ") < (" : ") > (");
    out.list(values).text(")");
  };
}

expected<void> add_search_conditions(search_pass& pass, const inspection& queue,
                                     const search_query& query) {
  const auto& jobs = queue.of.description;
  const auto* error = jobs.find(column_role::last_error);
  if (query.has_error && !error)
    return refuse(errc::missing_role, "the table has no last_error column, so "
                                      "jobs cannot be searched by error text");
  if ((query.has_from || query.has_until) && !pass.time)
    return refuse(errc::missing_role,
                  "the table has no retry_after or created_at column, so jobs "
                  "cannot be searched by time");
  if (query.has_id)
    pass.scope.push_back(
      expression(&jobs.id(), "$ = ?", search_argument(search_query::id)));
  if (query.has_error)
    pass.filters.push_back(
      expression(error, "lower($) LIKE lower(?) ESCAPE '!'",
                 search_argument(search_query::error_pattern)));
  auto& period = is_standard_table(jobs) ? pass.scope : pass.filters;
  if (query.has_from)
    period.push_back(time_bound(queue, *pass.time, search_query::from));
  if (query.has_until)
    period.push_back(time_bound(queue, *pass.time, search_query::until));
  return {};
}

statement scan_pass(const dialect& speaks, const search_pass& pass,
                    const admin_query& query) {
  std::vector<fragment> columns{flag_of(pass.filters),
                                pass.is_dead ? flag_of({pass.is_dead})
                                             : literal("0")};
  const auto* direction = pass.descending ? "$ DESC" : "$";
  std::vector<fragment> order;
  if (pass.group)
    order.push_back(expression(pass.group, direction));
  for (const auto* key : pass.sort_keys) {
    columns.push_back(named(key));
    order.push_back(expression(key, direction));
  }
  auto conditions = pass.scope;
  if (query.after_id)
    conditions.push_back(follows_cursor(pass));
  writer out{speaks};
  out.text("SELECT ").list(columns).text(" FROM ").name(pass.from);
  out.where(conditions).order_by(order);
  return out.text(" LIMIT " + std::to_string(query.limit)).finish();
}

} // namespace

expected<statement> scan_statement(const inspection& queue,
                                   const admin_query& query) {
  auto lock_free = queue;
  lock_free.tells_locked = false;
  auto passes = search_passes(lock_free, query.state, *query.search);
  if (const auto& roles = query.search->key_roles; !roles.empty())
    passes = split_by_key(passes, queue.of.description, roles);
  if (query.search->pass >= passes.size())
    return statement{};
  auto& pass = passes[query.search->pass];
  return add_search_conditions(pass, queue, *query.search).transform([&] {
    return scan_pass(queue.speaks, pass, query);
  });
}

statement preview_statement(inspection queue, const admin_query& query) {
  using enum column_role;
  const auto& jobs = queue.of.description;
  const bool is_dead = query.state == job_state::dead;
  const auto* body = jobs.find(payload);
  const auto form = query.search->has_binary_payload ? "$" : queue.as_text;
  std::vector<fragment> more{
    expression(body, preview_form, expression(body, form)),
    named(is_dead ? nullptr : jobs.find(progress))};
  for (const auto role : {unique_key, partition_key, created_at, status})
    more.push_back(named(jobs.find(role)));
  for (auto& column : more)
    if (!column)
      column = literal("NULL");
  queue.after = has_one_of(jobs, query.limit);
  return list_with_columns(queue, is_dead, more);
}

expected<statement> make_due_statement(const inspection& queue) {
  const auto& jobs = queue.of.description;
  const auto* due = jobs.find(column_role::retry_after);
  if (!due)
    return refuse(errc::missing_role,
                  "the table has no retry_after column, so no job is delayed");
  writer out{queue.speaks};
  out.text("UPDATE ").name(jobs.name()).set({assign(due, queue.now)});
  out.where({has_id(jobs), of_group(jobs), as_filter(not_processed(jobs)),
             queue.free, expression(due, "(?) IS NOT TRUE", queue.due)});
  return out.finish();
}

} // namespace inbox::sql
