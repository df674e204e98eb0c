#include "commands/actor_text.hpp"

#include "inbox/admin/detail/actor_checks.hpp"
#include "inbox/values/in_words.hpp"
#include "inbox/values/utf8.hpp"

#include "octets.hpp"
#include "text_table.hpp"

#include <format>

namespace inboxctl {

namespace {

using table_lines = std::vector<std::vector<std::string>>;

inbox::value time_value(std::optional<inbox::time_point> time) {
  return time ? inbox::value{*time} : inbox::value{};
}

json hanging_json(const inbox::hanging_message& message) {
  return {{"key", message.key},
          {"message", message.name},
          {"seconds", message.running_for / std::chrono::seconds{1}},
          {"process", message.process},
          {"abandoned", message.is_abandoned}};
}

std::string timers_text(const std::vector<inbox::actor_timer>& timers) {
  const auto shown = [](const std::string& text) {
    return text.empty() ? "-" : inbox::to_printable(text, 60);
  };
  table_lines lines{{"WAITS FOR", "DUE", "MESSAGE", "ERROR"}};
  for (const auto& timer : timers)
    lines.push_back({timer.kind + (timer.name.empty() ? "" : " " + timer.name)
                       + (timer.period > inbox::duration::zero()
                            ? ", every " + inbox::to_string(timer.period)
                            : ""),
                     cell(inbox::value{timer.due}), shown(timer.message),
                     shown(timer.error)});
  return timers.empty() ? "" : "\ntimers:\n" + aligned(lines);
}

std::string unread_age(std::uint64_t unread, double seconds) {
  return unread == 0 ? "-" : age_of(seconds);
}

} // namespace

json actor_json(const inbox::actor_summary& actor) {
  json fields{{"key", actor.key},
              {"status", to_string(actor.status)},
              {"unread", actor.unread},
              {"unread_since", cell_json(time_value(actor.unread_since))},
              {"due", cell_json(time_value(actor.due))}};
  if (actor.hanging)
    fields["hanging"] = hanging_json(*actor.hanging);
  return fields;
}

json actor_json(const inbox::actor_details& actor) {
  auto fields = actor_json(static_cast<const inbox::actor_summary&>(actor));
  fields["version"] = actor.version;
  fields["timers"] = json::array();
  for (const auto& timer : actor.timers)
    fields["timers"].push_back(
      {{"kind", timer.kind},
       {"name", timer.name},
       {"message", timer.message},
       {"due", cell_json(inbox::value{timer.due})},
       {"period_seconds", std::chrono::duration<double>{timer.period}.count()},
       {"failures", timer.failures},
       {"error", timer.error}});
  return fields;
}

json actor_report_json(const inbox::actor_report& report) {
  json fields{
    {"unread", report.unread},
    {"unread_sampled", report.is_sampled},
    {"oldest_unread_seconds", seconds_json(report.oldest_unread_seconds)},
    {"messages_per_second", seconds_json(report.messages_per_second)},
    {"busiest", json::array()},
    {"hanging", json::array()},
    {"crashing", json::array()}};
  for (const auto& actor : report.crashing)
    fields["crashing"].push_back(
      {{"key", actor.key}, {"error", actor.last_error}});
  for (const auto& actor : report.busiest)
    fields["busiest"].push_back(
      {{"key", actor.key},
       {"recent_messages", actor.recent_messages},
       {"unread", actor.unread},
       {"oldest_unread_seconds", seconds_json(actor.oldest_unread_seconds)}});
  for (const auto& message : report.hanging)
    fields["hanging"].push_back(hanging_json(message));
  return fields;
}

std::string actor_text(const inbox::actor_details& actor) {
  table_lines lines{{"actor", actor.key},
                    {"status", std::string{to_string(actor.status)}},
                    {"unread", std::to_string(actor.unread)}};
  if (const auto& message = actor.hanging)
    lines[1][1] += std::format(" in \"{}\" for {}, on {}", message->name,
                               inbox::in_words(message->running_for),
                               message->process);
  if (actor.unread_since)
    lines[2][1] += ", since " + cell(time_value(actor.unread_since));
  if (actor.due)
    lines.push_back({"due", cell(time_value(actor.due))});
  if (!actor.last_error.empty())
    lines.push_back({"last error", actor.last_error});
  if (actor.version > 0)
    lines.push_back({"version", std::to_string(actor.version)});
  lines.push_back({"job id", cell(actor.id)});
  return aligned(lines) + "\nstate:\n  " + printable(actor.state) + '\n'
         + timers_text(actor.timers);
}

std::string actor_reports_text(const std::vector<counted>& queues) {
  table_lines types{
    {"actors", "messages/s", "unread", "oldest unread", "set aside"}};
  table_lines keys{
    {"actors", "busiest key", "last minute", "unread", "oldest unread"}};
  std::string hangs;
  for (const auto& queue : queues) {
    if (!queue.actors)
      continue;
    const auto& report = *queue.actors;
    types.push_back(
      {queue.queue, std::format("{:.1f}", report.messages_per_second),
       std::to_string(report.unread) + (report.is_sampled ? "+" : ""),
       unread_age(report.unread, report.oldest_unread_seconds),
       std::to_string(
         queue.counts.mail.value_or(inbox::mail_counts{}).set_aside)});
    for (const auto& actor : report.busiest)
      keys.push_back({queue.queue, inbox::to_printable(actor.key, 60),
                      actor.recent_messages > 0
                        ? std::to_string(actor.recent_messages)
                        : "-",
                      std::to_string(actor.unread),
                      unread_age(actor.unread, actor.oldest_unread_seconds)});
    for (const auto& found :
         inbox::detail::check_actors(queue.queue, {.hanging = report.hanging,
                                                  .crashing = report.crashing}))
      hangs += printable(queue.queue + ": " + found.text) + '\n';
  }
  return (types.size() > 1 ? '\n' + aligned(types) : "")
         + (keys.size() > 1 ? '\n' + aligned(keys) : "")
         + (hangs.empty() ? "" : '\n' + hangs);
}

} // namespace inboxctl
