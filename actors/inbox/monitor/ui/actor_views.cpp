#include "inbox/monitor/ui/actor_views.hpp"

#include "inbox/values/utf8.hpp"

namespace inbox::actors {

namespace {

constexpr std::size_t timers_shown = 100;
constexpr std::size_t actor_text_length = 2000;

page_json hanging_json(const hanging_message& message) {
  return {{"key", message.key},
          {"name", message.name},
          {"running_seconds", message.running_for / 1s},
          {"process", message.process},
          {"is_abandoned", message.is_abandoned}};
}

page_json actor_json(const actor_summary& actor) {
  return {
    {"key", actor.key},
    {"id", id_text(actor.id)},
    {"status", to_string(actor.status)},
    {"state", actor.state},
    {"unread", actor.unread},
    {"unread_since", time_or_null(actor.unread_since)},
    {"due", time_or_null(actor.due)},
    {"last_error", to_printable(actor.last_error, actor_text_length)},
    {"hanging", actor.hanging ? hanging_json(*actor.hanging) : page_json{}}};
}

page_json busy_actor_json(const busy_actor& actor) {
  return {{"key", actor.key},
          {"recent_messages", actor.recent_messages},
          {"unread", actor.unread},
          {"oldest_unread_seconds", actor.oldest_unread_seconds}};
}

page_json timer_json(const actor_timer& timer) {
  return {
    {"kind", timer.kind},
    {"name", timer.name},
    {"message", to_printable(timer.message, actor_text_length)},
    {"due", to_rfc3339(timer.due)},
    {"period_seconds", std::chrono::duration<double>{timer.period}.count()},
    {"failures", timer.failures},
    {"error", to_printable(timer.error, actor_text_length)}};
}

page_json message_failure_json(const message_failure& alike) {
  return {{"reason", alike.reason},
          {"messages", alike.messages},
          {"key", alike.key},
          {"pattern", alike.pattern},
          {"is_mixed", alike.is_mixed},
          {"last_number", std::to_string(alike.last_number)}};
}

} // namespace

page_json actor_report_json(const subscription& queue,
                            const actor_report& report,
                            const mail_counts& mail) {
  return {{"key_prefix", queue.group() + "/"},
          {"unread", report.unread},
          {"oldest_unread_seconds", report.oldest_unread_seconds},
          {"sampled", report.is_sampled},
          {"set_aside", mail.set_aside},
          {"messages_per_second", report.messages_per_second},
          {"busiest", array_json(report.busiest, busy_actor_json)},
          {"hanging", array_json(report.hanging, hanging_json)},
          {"retrying", array_json(report.retrying, actor_json)}};
}

expected<page_json> actor_page_json(admin& api, const subscription& queue,
                                    actor_filter filter) {
  const auto size = filter.limit++; // One more shows whether a page follows.
  return api.list_actors(queue, filter)
    .transform([size](std::vector<actor_summary> found) {
      const bool has_more = found.size() > size;
      if (has_more)
        found.pop_back();
      return page_json{{"actors", array_json(found, actor_json)},
                       {"next", has_more ? found.back().key : ""}};
    });
}

expected<page_json> message_failures_json(admin& api,
                                          const subscription& queue) {
  return api.message_failures(queue).transform([](const auto& found) {
    return page_json{{"failures", array_json(found, message_failure_json)},
                     {"set_aside", found.empty() ? 0 : found.front().out_of}};
  });
}

page_json with_actors(page_json jobs, admin& api, const subscription& queue) {
  std::vector<value> ids;
  std::map<std::string, page_json*> by_id;
  for (auto& job : jobs)
    if (job.value("is_actor", false)) {
      ids.emplace_back(job.value("id", ""));
      by_id.emplace(job.value("id", ""), &job);
    }
  if (ids.empty())
    return jobs;
  if (const auto found = api.describe_actors(queue, ids))
    for (const auto& actor : *found)
      (*by_id.at(id_text(actor.id)))["actor"] = actor_json(actor);
  return jobs;
}

expected<page_json> with_timers(page_json view, admin& api,
                                const subscription& queue) {
  const auto listed = view.at("job").value("actor", page_json{});
  if (listed.is_null())
    return view;
  auto actor = api.show_actor(queue, listed.value("key", ""), {.limit = 1});
  if (!actor && actor.error().code() != errc::no_such_job)
    return std::unexpected(actor.error());
  // The actor may have been moved, or its key may belong to a newer one.
  if (!actor || id_text(actor->id) != listed.value("id", ""))
    return view;
  view["state_version"] = actor->version;
  view["timer_count"] = actor->timers.size();
  actor->timers.resize(std::min(actor->timers.size(), timers_shown));
  view["timers"] = array_json(actor->timers, timer_json);
  return view;
}

} // namespace inbox::actors
