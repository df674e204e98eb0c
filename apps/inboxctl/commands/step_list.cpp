#include "step_list.hpp"

#include "inbox/values/utf8.hpp"

#include "commands/result.hpp"
#include "octets.hpp"
#include "text_table.hpp"

#include <format>

namespace inboxctl {

namespace {

constexpr std::size_t longest_step_value = 60;
constexpr std::size_t printed_children = 10;

/// A job that only waits for children has no times.
inbox::value time_or_null(std::optional<inbox::time_point> time) {
  return time && *time != inbox::time_point{} ? inbox::value{*time}
                                              : inbox::value{};
}

/// "99 done, 1 dead".
std::string child_counts_text(const inbox::step_summary& step) {
  std::string text;
  for (const auto& [state, count] : step.children_by_state)
    text += std::format("{}{} {}", text.empty() ? "" : ", ", count,
                        to_string(state));
  return text.empty() ? "no children" : text;
}

std::string step_state_cell(const inbox::step_record& step, bool is_cancelled) {
  if (is_cancelled && step.state == inbox::step_state::waiting)
    return "cancelled";
  return std::string{to_string(step.state)};
}

std::string step_value_cell(const inbox::step_summary& step) {
  if (step.kind == inbox::step_kind::children)
    return child_counts_text(step);
  return inbox::to_printable(
    (step.ask ? step.ask->result : step.result).value_or("-"),
    longest_step_value);
}

std::vector<std::string> step_cells(const inbox::step_summary& step,
                                    bool is_cancelled) {
  const inbox::step_record& record = step;
  const auto& shown = step.ask ? *step.ask : record;
  return {step.name,
          std::string{step.ask ? "ask" : to_string(step.kind)},
          step.is_unread ? "stored" : step_state_cell(shown, is_cancelled),
          cell(time_or_null(shown.started_at)),
          cell(time_or_null(shown.due_at)),
          cell(time_or_null(shown.ended_at)),
          step_value_cell(step)};
}

std::string children_text(const inbox::step_summary& step) {
  std::vector<std::vector<std::string>> lines{
    {"QUEUE", "ID", "STATE", "RESULT"}};
  const auto printed = std::min(step.children.size(), printed_children);
  for (const auto& child : std::span{step.children}.first(printed))
    lines.push_back({child.queue, child.id, std::string{to_string(child.state)},
                     inbox::to_printable(child.result.value_or(child.error),
                                         longest_step_value)});
  const auto more = step.child_count - printed;
  return std::format(
    "\nchildren of {}:\n{}{}", printable(step.name), aligned(lines),
    more > 0
      ? std::format("and {} more; inboxctl result --children lists all\n", more)
      : "");
}

json text_or_null(const std::optional<std::string>& text) {
  return text ? json(*text) : json();
}

json child_counts_json(const inbox::step_summary& step) {
  auto counts = json::object();
  for (const auto& [state, count] : step.children_by_state)
    counts[std::string{to_string(state)}] = count;
  return counts;
}

json children_json(const inbox::step_summary& step) {
  auto all = json::array();
  for (const auto& child : step.children)
    all.push_back({{"queue", child.queue},
                   {"id", child_id_json(child)},
                   {"state", to_string(child.state)},
                   {"result", text_or_null(child.result)},
                   {"error", child.error}});
  return all;
}

} // namespace

std::string steps_text(std::span<const inbox::step_summary> steps,
                       bool is_cancelled) {
  if (steps.empty())
    return {};
  std::vector<std::vector<std::string>> lines{
    {"NAME", "KIND", "STATE", "STARTED", "DUE", "ENDED", "VALUE"}};
  std::string children;
  for (const auto& step : steps) {
    if (!step.is_reply)
      lines.push_back(step_cells(step, is_cancelled));
    if (!step.children.empty())
      children += children_text(step);
  }
  return "\nsteps:\n" + aligned(lines) + children;
}

json steps_json(std::span<const inbox::step_summary> steps) {
  auto all = json::array();
  for (const auto& step : steps) {
    json one{{"name", step.name},
             {"kind", to_string(step.kind)},
             {"state", to_string(step.state)},
             {"started_at", cell_json(time_or_null(step.started_at))},
             {"due_at", cell_json(time_or_null(step.due_at))},
             {"ended_at", cell_json(time_or_null(step.ended_at))}};
    if (step.kind == inbox::step_kind::children)
      one.update({{"child_count", step.child_count},
                  {"unfinished_children", step.unfinished_children},
                  {"children_by_state", child_counts_json(step)},
                  {"children", children_json(step)}});
    else
      one["result"] = text_or_null(step.result);
    if (step.is_unread)
      one["unread"] = true;
    all.push_back(std::move(one));
  }
  return all;
}

} // namespace inboxctl
