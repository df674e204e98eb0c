// The steps of a workflow, for the timeline in a job's view.

#include "inbox/monitor/ui/page_api.hpp"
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

page_json step_json(const step_summary& step) {
  auto children = page_json::array();
  for (const auto& child : step.children)
    children.push_back(child_json(child));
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
          {"result", std::move(result)},
          {"child_count", step.child_count},
          {"unfinished_children", step.unfinished_children},
          {"children", std::move(children)}};
}

} // namespace

page_json with_steps(page_json view, admin& api, const subscription& queue,
                     const value& id) {
  const auto steps = api.steps(queue, id);
  if (!steps) {
    view["steps_error"] = steps.error().to_string();
    return view;
  }
  view["steps"] = page_json::array();
  for (const auto& step : *steps)
    view["steps"].push_back(step_json(step));
  return view;
}

} // namespace inbox::actors
