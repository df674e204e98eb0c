// Reads the state of children.

#include "inbox/workflow/children.hpp"

#include <algorithm>
#include <array>

#include "inbox/statements/batch_sql.hpp"
#include "inbox/workflow/job_end.hpp"
#include "inbox/workflow/schema.hpp"

namespace inbox {

namespace {

constexpr std::array<std::string_view, 7> child_state_names{
  "unfinished", "done", "dropped", "dead", "cancelled", "moved", "pruned"};

child_status read_child(const row_set& rows, std::size_t at) {
  const auto text = [&](std::size_t column) {
    return std::string{rows.at(at, column).as_octets().value_or("")};
  };
  child_status child{.fan_out = text(0),
                     .queue = text(1),
                     .table = text(2),
                     .id = text(3),
                     .state = to_child_state(text(4))};
  auto outcome = text(5);
  if (child.state != child_state::done
      || outcome.starts_with(result_not_stored))
    child.error = std::move(outcome);
  else if (!outcome.empty())
    child.result = std::move(outcome);
  return child;
}

} // namespace

child_state to_child_state(std::string_view name) {
  const auto at = std::ranges::find(child_state_names, name)
                  - child_state_names.begin();
  return at < std::ssize(child_state_names) ? static_cast<child_state>(at)
                                            : child_state::dropped;
}

std::string_view to_string(child_state state) noexcept {
  return child_state_names[static_cast<std::size_t>(state)];
}

expected<std::optional<std::string>> held_back_key(connection& database,
                                                   const dialect& sql,
                                                   const subscription& queue,
                                                   const value& id) {
  const auto& jobs = queue.description;
  const auto* key = jobs.find(column_role::partition_key);
  if (!key || !queue.settings.ordered_by_key)
    return std::nullopt;
  detail::sql_text find{sql};
  find.text("SELECT ").name(key->name).text(" FROM ").name(jobs.name());
  find.text(" WHERE ").name(jobs.id().name).text(" = ").bind(id);
  return find.run(database).map(
    [](const execution& found) -> std::optional<std::string> {
      if (found.rows->size() == 0 || found.rows->at(0, 0).is_null())
        return std::nullopt;
      return id_text(found.rows->at(0, 0));
    });
}

expected<std::optional<std::uint64_t>>
remaining_children(connection& database, const dialect& sql,
                   const table_name& jobs, std::string_view run_id,
                   std::string_view name) {
  detail::sql_text find{sql};
  find.text("SELECT remaining FROM ")
    .name(workflow_table(jobs, fan_outs_table));
  find.text(" WHERE run_id = ").bind(run_id).text(" AND name = ").bind(name);
  return find.run(database).map(
    [](const execution& found) -> std::optional<std::uint64_t> {
      if (found.rows->size() == 0)
        return std::nullopt;
      return found.rows->at(0, 0).as_integer().value_or(0);
    });
}

expected<std::vector<child_status>>
read_children(connection& database, const dialect& sql, const table_name& jobs,
              std::string_view run_id, std::optional<std::string_view> name) {
  detail::sql_text find{sql};
  find.text("SELECT f.name, c.queue, c.job_table, c.job_id, c.state, c.outcome "
            "FROM ");
  find.name(workflow_table(jobs, fan_outs_table)).text(" AS f JOIN ");
  find.name(workflow_table(jobs, children_table));
  find.text(" AS c ON c.fan_out_key = f.fan_out_key WHERE f.run_id = ");
  find.bind(run_id);
  if (name)
    find.text(" AND f.name = ").bind(*name);
  find.text(" ORDER BY f.added_us, f.name, c.ordinal");
  return find.run(database).map([](const execution& found) {
    std::vector<child_status> children;
    children.reserve(found.rows->size());
    for (std::size_t at = 0; at < found.rows->size(); ++at)
      children.push_back(read_child(*found.rows, at));
    return children;
  });
}

} // namespace inbox
