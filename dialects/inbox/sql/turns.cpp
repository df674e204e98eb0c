#include "inbox/sql/turns.hpp"

#include "inbox/sql/schema.hpp"
#include "inbox/statements/exact_text.hpp"

namespace inbox::sql {

fragment bound_turn(turn_part part, std::string_view cast) {
  return [=](writer& out) { out.bind(turn_placeholder(part)).text(cast); };
}

std::string turn_index_name(const table& jobs) {
  return index_name(jobs.name(), "_turns");
}

std::string column_list(const dialect& speaks,
                        const std::vector<fragment>& columns) {
  return writer{speaks}.list(columns).finish().text;
}

std::vector<fragment> key_and_due_order(const table& jobs) {
  auto columns = due_order(jobs);
  columns.insert(columns.begin(), named(jobs.find(column_role::partition_key)));
  return columns;
}

fragment select_jobs_of_turn(const key_terms& terms,
                             std::vector<fragment> columns,
                             std::string_view same_key) {
  return [select = select_free_jobs(
            terms, std::move(columns),
            expression(terms.key, same_key, bound_turn(turn_part::key)),
            due_order(*terms.jobs))](writer& out) {
    out.put(select).text(" LIMIT ").put(bound_turn(turn_part::jobs));
  };
}

statement scan_of_keys(const dialect& speaks, const key_terms& terms,
                       const fragment& of_keys) {
  const auto& jobs = *terms.jobs;
  const auto* group = jobs.find(column_role::group);
  const auto columns = key_and_due_order(jobs);
  auto order = columns;
  order.insert(order.begin(), named(group));
  const fragment in_group = [&](writer& out) {
    out.put(of_group_for_range(jobs))
      .put(expression(group, " AND (?) IS TRUE", of_group(jobs)));
  };
  writer out{speaks};
  out.text("SELECT ").list(columns).put(terms.from_due);
  out.where({group ? in_group : fragment{}, of_keys, terms.is_due,
             not_processed(jobs), terms.is_free});
  out.order_by(order);
  return out.text(" LIMIT ").put(bound_turn(turn_part::jobs)).finish();
}

std::array<statement, 3> scans_by_job(const dialect& speaks,
                                      const key_terms& terms) {
  const auto scan = [&](const fragment& of_keys) {
    return scan_of_keys(speaks, terms, of_keys);
  };
  return {scan({}), scan(expression(terms.key, "$ IS NOT NULL")),
          scan(expression(terms.key, "$ > ?", bound_turn(turn_part::key)))};
}

} // namespace inbox::sql
