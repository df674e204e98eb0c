// What the page shows of workflows: steps, waits and parents.

#include "inbox/admin/workflow_status.hpp"
#include "inbox/monitor/ui/page_api.hpp"
#include "inbox/store/durable/actor_messages.hpp"
#include "inbox/store/workflows/steps.hpp"
#include "inbox/table/detail/cells.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox::actors {

namespace {

/// Bytes of a result that are shown. A workflow may have thousands of steps.
constexpr std::size_t step_result_length = 2000;
constexpr std::size_t child_result_length = 200;

page_json child_json(const child_status& child) {
  return {{"queue", child.queue},
          {"id", child.id},
          {"state", to_string(child.state)},
          {"result", to_printable(child.result.value_or(child.error),
                                  child_result_length)}};
}

page_json record_json(const step_record& step) {
  page_json result;
  if (step.result)
    result = to_printable(*step.result, step_result_length);
  // The children of a job that is no workflow have no start time.
  std::optional<time_point> start;
  if (step.started_at != time_point{})
    start = step.started_at;
  return {{"name", step.name},
          {"kind", to_string(step.kind)},
          {"state", to_string(step.state)},
          {"started_at", time_or_null(start)},
          {"due_at", time_or_null(step.due_at)},
          {"ended_at", time_or_null(step.ended_at)},
          {"result", std::move(result)}};
}

page_json step_json(const step_summary& step) {
  auto counts = page_json::array();
  for (const auto& [state, count] : step.children_by_state)
    counts.push_back({{"state", to_string(state)}, {"count", count}});
  auto json = record_json(step);
  json.update({{"child_count", step.child_count},
               {"unfinished_children", step.unfinished_children},
               {"children_by_state", std::move(counts)},
               {"children", array_json(step.children, child_json)},
               {"is_reply", step.is_reply}});
  if (step.is_unread)
    json["state"] = "stored";
  if (step.ask)
    json.update(
      {{"ask", record_json(*step.ask)}, {"asked_actor", step.asked_actor}});
  return json;
}

page_json mail_page_json(const mail_page& page) {
  auto all = page_json::array();
  for (const auto& message : page.messages)
    all.push_back(
      {{"state", to_string(message.state)},
       {"name", message.state == mail_state::received
                  ? message.step
                  : std::to_string(message.number)},
       {"message_name", to_printable(store::actor_message{message.json}.name(),
                                     max_step_name_size)},
       {"topic", message.topic},
       {"value", to_printable(message.json, step_result_length)},
       {"reason", message.reason},
       {"at", time_or_null(message.at)},
       {"request_key", message.message_key.value_or("")}});
  return {{"messages", std::move(all)}, {"has_more", page.has_more}};
}

void add_status(page_json& job, const workflow_status& status) {
  job["is_child"] = status.is_child;
  job["is_actor"] = status.is_actor;
  job["is_cancelled"] = status.is_cancelled;
  if (const auto& wait = status.wait)
    job["wait"] = {{"for", to_string(*wait)},
                   {"until", time_or_null(wait->until)},
                   {"topic", wait->topic}};
}

} // namespace

page_json previews_json(const store::executor& tables,
                        std::span<const job_preview> jobs) {
  // An id in a separate table of dead letters may be that of another job.
  const auto is_in_table = [&queue = *tables.of.queue](const job_preview& job) {
    return job.summary.state != job_state::dead || !queue.dead_letter_table();
  };
  std::vector<value> ids;
  for (const auto& job : jobs)
    if (is_in_table(job))
      ids.push_back(job.summary.id);
  auto statuses = read_workflow_statuses(tables.database, tables.sql,
                                         *tables.of.queue, ids)
                    .value_or(workflow_statuses{});
  auto all = page_json::array();
  for (const auto& job : jobs) {
    all.push_back(preview_json(job));
    if (is_in_table(job))
      add_status(all.back(), statuses[id_text(job.summary.id)]);
  }
  return all;
}

page_json parent_json(const store::executor& tables, const row& child) {
  const auto parent = read_parent(tables.database, tables.sql, *tables.of.jobs,
                                  child)
                        .value_or(std::nullopt);
  if (!parent)
    return nullptr;
  return {{"queue", parent->queue},
          {"id", parent->id},
          {"seen_as", to_string(parent->seen_as)}};
}

page_json awaited_signals(const store::executor& tables, const row& job) {
  auto names = page_json::array();
  const auto run_id = cell_of(job, *tables.of.jobs, column_role::run_id);
  if (run_id.is_null())
    return names;
  if (const auto steps = store::read_steps(tables,
                                           run_id.as_octets().value_or("")))
    for (const auto& step : *steps)
      if (step.kind == step_kind::signal && step.state == step_state::waiting)
        names.push_back(step.name);
  return names;
}

page_json with_steps(page_json view, admin& api, const subscription& queue,
                     const value& id) {
  const auto steps = api.steps(queue, id);
  if (!steps) {
    view["steps_error"] = steps.error().to_string();
    return view;
  }
  view["steps"] = array_json(*steps, step_json);
  if (steps->empty())
    return view;
  if (const auto mail = api.mail(queue, id); mail && !mail->messages.empty())
    view["mail"] = mail_page_json(*mail);
  return view;
}

} // namespace inbox::actors
