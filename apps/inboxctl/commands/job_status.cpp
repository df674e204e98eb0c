#include "commands/job_status.hpp"

#include "text_table.hpp"

namespace inboxctl {

inbox::workflow_statuses read_statuses(const workspace& work,
                                       const inbox::subscription& queue,
                                       std::span<const inbox::value> ids) {
  if (ids.empty() || !inbox::has_workflow_statuses(queue.description))
    return {};
  const auto database = work.database().connect();
  auto statuses = database->open().and_then([&](const inbox::server_facts&) {
    return inbox::read_workflow_statuses(*database, work.database().speaks(),
                                         queue, ids);
  });
  if (!statuses)
    work.log({.level = inbox::log_level::warning,
              .text = "cannot read what the jobs wait for",
              .fields = {{"error", statuses.error().message()}}});
  return std::move(statuses).value_or(inbox::workflow_statuses{});
}

inbox::workflow_status read_status(const workspace& work, inbox::admin& admin,
                                   const inbox::subscription& queue,
                                   const inbox::value& id) {
  if (!inbox::has_workflow_statuses(queue.description))
    return {};
  const auto ids
    = admin.parse_ids(queue, {&id, 1}).value_or(std::vector<inbox::value>{});
  const auto statuses = read_statuses(work, queue, ids);
  return statuses.empty() ? inbox::workflow_status{} : statuses.begin()->second;
}

/// Only delayed jobs wait, and only processed ones are shown as cancelled.
inbox::workflow_statuses
statuses_of(const workspace& work,
            const std::vector<inbox::job_summary>& jobs) {
  std::vector<inbox::value> ids;
  for (const auto& job : jobs)
    if (job.state == inbox::job_state::delayed
        || (job.state == inbox::job_state::processed
            && !job.last_error.is_null()))
      ids.push_back(job.id);
  return read_statuses(work, work.queues.front().queue, ids);
}

std::string state_name(const inbox::job_summary& job,
                       const inbox::workflow_status& status) {
  if (status.wait)
    return "waiting";
  if (job.state == inbox::job_state::processed
      && id_text(job.last_error).starts_with("expired at "))
    return "expired";
  if (job.is_discarded && !status.is_cancelled)
    return "dropped";
  if (job.state == inbox::job_state::processed)
    return status.is_cancelled ? "cancelled" : "done";
  return job.state == inbox::job_state::in_work
           ? "running"
           : std::string{to_string(job.state)};
}

std::string wait_text(const inbox::job_wait& wait) {
  const auto text = "waiting for " + to_string(wait);
  return wait.until ? text + " until " + cell(inbox::value{*wait.until}) : text;
}

} // namespace inboxctl
