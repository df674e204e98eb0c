#include "inbox/store/jobs/leaving_jobs.hpp"

#include "inbox/store/durable/mail_view.hpp"
#include "inbox/store/schema/workflow_tables.hpp"
#include "inbox/store/workflows/steps.hpp"
#include "inbox/table/detail/cells.hpp"

namespace inbox {

expected<void> leaving_jobs::read(std::span<const value> ids) {
  const auto& jobs = change_.of.description;
  if (!uses_workflow_tables(jobs) || (!change_.to && !change_.deletes()))
    return {};
  const auto from = change_.from();
  return store::in_chunks(ids, [&](std::span<const value> some, std::size_t) {
    // A table of dead letters may lack columns.
    const auto found
      = from != jobs.name()
          ? batch_.tables().rows("SELECT * FROM ? WHERE {id} IN (?)",
                                 {from, some})
          : batch_.tables().rows(
            "SELECT {parent}, {run_id} FROM {jobs} WHERE {id} IN (?)", {some});
    return found.transform([this](const std::vector<row>& all) {
      for (const auto& job : all)
        note(job);
    });
  });
}

void leaving_jobs::note(const row& job) {
  const auto text = [&](column_role role) {
    const auto cell = cell_of(job, change_.of.description, role);
    return std::string{cell.as_octets().value_or("")};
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

expected<std::uint64_t> leaving_jobs::count_unread() const {
  if (run_ids_.empty() || !store::can_read_mail(batch_.tables()))
    return 0;
  return store::count_unread_of(batch_.tables(), run_ids_);
}

expected<void> leaving_jobs::finish() {
  auto done = store::count_children(batch_, children_);
  if (done && change_.deletes())
    return store::delete_runs(batch_.tables(), run_ids_);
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
  return store::follow_parent({batch_.database, batch_.sql, *change_.to},
                              run_id);
}

} // namespace inbox
