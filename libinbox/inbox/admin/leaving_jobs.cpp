#include "inbox/admin/leaving_jobs.hpp"

#include "inbox/statements/batch_sql.hpp"
#include "inbox/workflow/job_end.hpp"
#include "inbox/workflow/parent_address.hpp"
#include "inbox/workflow/schema.hpp"

namespace inbox {

expected<void> leaving_jobs::read(std::span<const value> ids) {
  const auto& jobs = change_.of.description;
  if (!uses_workflow_tables(jobs) || (!change_.to && !change_.deletes()))
    return {};
  const auto* link = jobs.find(column_role::parent);
  const auto* run_id = jobs.find(column_role::run_id);
  while (!ids.empty()) {
    const auto some = ids.first(detail::chunk_size(ids));
    detail::sql_text find{batch_.sql};
    find.text("SELECT ");
    if (change_.from() != jobs.name()) // a dead-letter table may lack columns
      find.text("*");
    else if (link && run_id)
      find.name(link->name).text(", ").name(run_id->name);
    else
      find.name((link ? link : run_id)->name);
    find.text(" FROM ").name(change_.from()).text(" WHERE ");
    find.name(jobs.id().name).text(" IN ").bind_list(some);
    const auto found = find.run(batch_.database);
    if (!found)
      return tl::make_unexpected(found.error());
    for (std::size_t at = 0; at < found->rows->size(); ++at)
      note({found->rows, at});
    ids = ids.subspan(some.size());
  }
  return {};
}

void leaving_jobs::note(const row& job) {
  const auto text = [&](column_role role) {
    const auto* column = change_.of.description.find(role);
    const auto at = column ? job.find(column->name) : std::nullopt;
    return std::string{at ? job.at(*at).as_octets().value_or("") : ""};
  };
  if (auto run_id = text(column_role::run_id); !run_id.empty())
    run_ids_.emplace_back(std::move(run_id));
  auto link = text(column_role::parent);
  if (link.empty())
    return;
  if (change_.deletes())
    children_.push_back({.link = std::move(link),
                         .state = child_state::pruned,
                         .text = "the job was pruned"});
  else if (change_.which != mending::rows::dead)
    children_.push_back({.link = std::move(link),
                         .state = child_state::moved,
                         .text = "the job was moved to " + change_.to->name});
}

expected<void> leaving_jobs::finish() {
  auto done = count_children(batch_, children_);
  if (done && change_.deletes())
    return delete_runs(batch_, run_ids_);
  for (const auto& run_id : run_ids_)
    if (done && change_.changes_table())
      done = follow_parent(run_id);
  return done;
}

expected<void> leaving_jobs::follow_parent(const value& run_id) {
  const auto& target = change_.to->description;
  const auto& source = change_.of.description;
  if (!target.has(column_role::run_id) || !target.has(column_role::retry_after)
      || target.name().schema() != source.name().schema())
    return refuse(errc::missing_role,
                  "a workflow or a job that waits for others can only move to "
                  "a table of the same schema with the roles run_id and "
                  "retry_after");
  detail::sql_text find{batch_.sql};
  find.text("SELECT ").name(target.id().name).text(" FROM ");
  find.name(target.name()).text(" WHERE ");
  find.name(target.find(column_role::run_id)->name).text(" = ").bind(run_id);
  auto done = find.run(batch_.database);
  if (done && done->rows->size() > 0) {
    detail::sql_text update{batch_.sql};
    update.text("UPDATE ").name(workflow_table(source.name(), fan_outs_table));
    update.text(" SET parent = ")
      .bind(detail::parent_address(*change_.to,
                                   value::copy_of(done->rows->at(0, 0))));
    done = update.text(" WHERE run_id = ").bind(run_id).run(batch_.database);
  }
  return done.map([](const execution&) {});
}

} // namespace inbox
