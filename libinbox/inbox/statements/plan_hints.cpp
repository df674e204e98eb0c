#include "inbox/statements/plan_hints.hpp"

#include "inbox/statements/conditions.hpp"
#include "inbox/table/standard_table.hpp"

namespace inbox::sql {

namespace {

bool writes_postgres(const writer& out) {
  return out.speaks().name() == "postgres";
}

} // namespace

fragment as_filter(fragment condition) {
  if (!condition)
    return {};
  return [condition = std::move(condition)](writer& out) {
    if (writes_postgres(out))
      out.text("(").put(condition).text(") IS TRUE");
    else
      out.put(condition);
  };
}

/// The subquery never runs, but adds 450 to the estimate of each scan.
/// Estimates within 1% count as equal, and of equal scans the planner keeps the
/// ordered one. So a difference of one random page, which costs 4, no longer
/// decides.
fragment prefer_ordered_index(const table& jobs) {
  return [&jobs](writer& out) {
    if (writes_postgres(out))
      out.put(expression(&jobs.id(), " AND ($ = $ OR 0 IN (SELECT count(*) "
                                     "FROM generate_series(1, 36000)))"));
  };
}

fragment hidden_offset(std::size_t rows) {
  return [number = std::to_string(rows)](writer& out) {
    out.text(writes_postgres(out) ? "(SELECT " + number + ")" : number);
  };
}

/// With an equality, the planner would drop the order.
fragment by_unique_key(const table& jobs, fragment key, fragment column) {
  if (!column)
    column = named(jobs.find(column_role::unique_key));
  return
    [&jobs, key = std::move(key), column = std::move(column)](writer& out) {
      if (writes_postgres(out))
        out.put(column)
          .put(expression(&jobs.id(), " BETWEEN ? AND ?", key))
          .put(prefer_ordered_index(jobs))
          .order_by({column});
      else
        out.put(column).text(" = ").put(key);
    };
}

const char* active_key_column(const dialect& sql) {
  return traits_of(sql).has_partial_indexes ? "unique_key" : "active_key";
}

fragment unique_key_column(const dialect& sql, const table& jobs) {
  return !traits_of(sql).has_partial_indexes && is_standard_table(jobs)
           ? literal(active_key_column(sql))
           : named(jobs.find(column_role::unique_key));
}

fragment unindexed_id(const table& jobs) {
  return expression(&jobs.id(), "COALESCE($, $)");
}

fragment finished_and_unfinished(const table& jobs) {
  return [&jobs](writer& out) {
    if (!is_standard_table(jobs) || !out.traits().has_partial_indexes) {
      out.name(jobs.name());
      return;
    }
    out.text("(SELECT * FROM ").name(jobs.name());
    out.text(" WHERE finished_at IS NULL UNION ALL SELECT * FROM ");
    out.name(jobs.name()).text(" WHERE finished_at IS NOT NULL) AS inbox_both");
  };
}

} // namespace inbox::sql
