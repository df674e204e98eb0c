#include "inbox/admin/workflow_status.hpp"

#include <charconv>

#include "inbox/admin/call.hpp"
#include "inbox/statements/batch_sql.hpp"
#include "inbox/workflow/children.hpp"
#include "inbox/workflow/job_end.hpp"
#include "inbox/workflow/parent_address.hpp"
#include "inbox/workflow/schema.hpp"

namespace inbox {

namespace {

/// The columns that follow the id in a status query.
constexpr std::array status_roles{
  column_role::run_id,       column_role::retry_after, column_role::parent,
  column_role::processed_at, column_role::status,      column_role::result,
  column_role::last_error};

/// One row of a status query.
class status_row {
public:
  status_row(row columns, const table& jobs)
    : columns_{std::move(columns)}, jobs_{jobs} {}

  std::string id() const { return id_text(columns_.at(0)); }

  std::string text(column_role role) const {
    return std::string{cell(role).as_octets().value_or("")};
  }

  bool is_cancelled() const {
    return jobs_.has(column_role::result) && has_ended()
           && !has_status(jobs_.status_values().done)
           && cell(column_role::result).is_null()
           && text(column_role::last_error) == cancelled_reason;
  }

  /// A wait sets the due time to its deadline. The record of a wait that is
  /// still open says nothing about a job that retries a failed replay.
  bool is_delayed_by(const job_wait& wait, time_point now) const {
    constexpr std::chrono::seconds tolerance{2};
    const auto due
      = to_time_value(cell(column_role::retry_after)).view().as_time();
    return !has_ended() && due && *due > now
           && *due + tolerance >= wait.until.value_or(now + (max_delay / 2));
  }

private:
  value_view cell(column_role role) const {
    const auto at = std::ranges::find(status_roles, role)
                    - status_roles.begin();
    return columns_.at(1 + static_cast<std::size_t>(at));
  }

  bool has_status(const value& status) const {
    return jobs_.has(column_role::status) && !status.is_null()
           && status.view().to_display()
                == cell(column_role::status).to_display();
  }

  bool has_ended() const {
    const auto& statuses = jobs_.status_values();
    return !cell(column_role::processed_at).is_null()
           || has_status(statuses.done) || has_status(statuses.dead)
           || has_status(statuses.discarded);
  }

  row columns_;
  const table& jobs_;
};

/// Open waits by run id.
using open_waits = std::map<std::string, job_wait>;

/// @param stored has the run id, kind, name, deadline and children left.
job_wait wait_in_row(const row& stored) {
  job_wait wait{.name = std::string{stored.at(2).as_octets().value_or("")},
                .unfinished_children = to_count(stored.at(4))};
  for (const auto kind : {step_kind::sleep, step_kind::children})
    if (stored.at(1).as_octets() == to_string(kind))
      wait.kind = kind;
  if (const auto due = stored.at(3).as_integer())
    wait.until = time_point{duration{*due}};
  return wait;
}

/// Children and later waits take precedence, because a wait that was removed
/// from the workflow's code keeps its record.
expected<open_waits> read_open_waits(connection& database, const dialect& sql,
                                     const table_name& jobs,
                                     std::span<const value> runs) {
  open_waits waits;
  if (runs.empty())
    return waits;
  detail::sql_text steps{sql};
  steps.text("SELECT run_id, kind, name, due_at, 0 FROM ");
  steps.name(workflow_table(jobs, steps_table));
  steps.text(" WHERE state = 'waiting' AND kind <> 'children' AND run_id IN ");
  steps.bind_list(runs).text(" ORDER BY started_at");
  detail::sql_text fan_outs{sql};
  fan_outs.text("SELECT run_id, 'children', name, NULL, remaining FROM ");
  fan_outs.name(workflow_table(jobs, fan_outs_table));
  fan_outs.text(" WHERE remaining > 0 AND run_id IN ").bind_list(runs);
  for (const auto* query : {&steps, &fan_outs}) {
    const auto found = query->run(database);
    if (!found)
      return tl::make_unexpected(found.error());
    for (std::size_t at = 0; at < found->rows->size(); ++at)
      waits[std::string{found->rows->at(at, 0).as_octets().value_or("")}]
        = wait_in_row({found->rows, at});
  }
  return waits;
}

expected<std::vector<status_row>> read_status_rows(connection& database,
                                                   const dialect& sql,
                                                   const table& jobs,
                                                   std::span<const value> ids) {
  detail::sql_text query{sql};
  query.text("SELECT ").name(jobs.id().name);
  for (const auto role : status_roles)
    if (const auto* column = jobs.find(role); !column)
      query.text(", NULL");
    else if (role == column_role::result) // may be large
      query.text(", CASE WHEN ")
        .name(column->name)
        .text(" IS NULL THEN NULL "
              "ELSE 1 END");
    else
      query.text(", ").name(column->name);
  query.text(" FROM ").name(jobs.name()).text(" WHERE ").name(jobs.id().name);
  query.text(" IN ").bind_list(ids);
  return query.run(database).map([&jobs](const execution& found) {
    std::vector<status_row> all;
    all.reserve(found.rows->size());
    for (std::size_t at = 0; at < found.rows->size(); ++at)
      all.emplace_back(row{found.rows, at}, jobs);
    return all;
  });
}

expected<void> add_statuses(connection& database, const dialect& sql,
                            const table& jobs, std::span<const status_row> rows,
                            workflow_statuses& into) {
  std::vector<value> runs;
  for (const auto& job : rows)
    if (auto run_id = job.text(column_role::run_id); !run_id.empty())
      runs.emplace_back(std::move(run_id));
  return read_open_waits(database, sql, jobs.name(), runs)
    .map([&, now = host_now()](const open_waits& waits) {
      for (const auto& job : rows) {
        auto& status = into[job.id()];
        status.is_cancelled = job.is_cancelled();
        status.is_child = !job.text(column_role::parent).empty();
        if (const auto open = waits.find(job.text(column_role::run_id));
            open != waits.end() && job.is_delayed_by(open->second, now))
          status.wait = open->second;
      }
    });
}

/// @param stored has the parent's address and the child's state.
job_parent parent_in_row(const row& stored) {
  auto [queue, id] = detail::read_parent_address(
    stored.at(0).as_octets().value_or(""));
  return {.queue = std::move(queue),
          .id = std::move(id),
          .seen_as = to_child_state(stored.at(1).as_octets().value_or(""))};
}

} // namespace

std::string to_string(const job_wait& wait) {
  if (wait.kind == step_kind::children)
    return std::to_string(wait.unfinished_children)
           + (wait.unfinished_children == 1 ? " child" : " children");
  return (wait.kind == step_kind::sleep ? "the end of sleep \"" : "signal \"")
         + wait.name + "\"";
}

bool has_workflow_statuses(const table& jobs) noexcept {
  return uses_workflow_tables(jobs) || jobs.has(column_role::result);
}

expected<workflow_statuses> read_workflow_statuses(connection& database,
                                                   const dialect& sql,
                                                   const subscription& queue,
                                                   std::span<const value> ids) {
  const auto& jobs = queue.description;
  workflow_statuses all;
  while (!ids.empty() && has_workflow_statuses(jobs)) {
    const auto some = ids.first(detail::chunk_size(ids));
    const auto added = read_status_rows(database, sql, jobs, some)
                         .and_then([&](const auto& rows) {
                           return add_statuses(database, sql, jobs, rows, all);
                         });
    if (!added)
      return tl::make_unexpected(naming(queue)(added.error()));
    ids = ids.subspan(some.size());
  }
  return all;
}

expected<std::optional<job_parent>> read_parent(connection& database,
                                                const dialect& sql,
                                                const table& jobs,
                                                const row& child) {
  const auto* column = jobs.find(column_role::parent);
  const auto at = column ? child.find(column->name) : std::nullopt;
  const auto link = at ? child.at(*at).as_octets().value_or("") : "";
  const auto colon = link.find(':');
  if (colon == std::string_view::npos)
    return std::nullopt;
  std::int64_t ordinal = -1;
  std::from_chars(link.data() + colon + 1, link.data() + link.size(), ordinal);
  detail::sql_text query{sql};
  query.text("SELECT f.parent, c.state FROM ");
  query.name(workflow_table(jobs.name(), fan_outs_table)).text(" AS f JOIN ");
  query.name(workflow_table(jobs.name(), children_table));
  query.text(" AS c ON c.fan_out_key = f.fan_out_key WHERE f.fan_out_key = ");
  query.bind(link.substr(0, colon)).text(" AND c.ordinal = ").bind(ordinal);
  return query.run(database).map(
    [](const execution& found) -> std::optional<job_parent> {
      if (found.rows->size() == 0)
        return std::nullopt;
      return parent_in_row({found.rows, 0});
    });
}

} // namespace inbox
