#include "commands/start_checks.hpp"

#include <algorithm>

#include "inbox/actors/detail/start_checks.hpp"
#include "inbox/admin/detail/schedule_needs.hpp"

#include "commands/new_row.hpp"
#include "commands/served_queues.hpp"

namespace inboxctl {

using inbox::expected;

namespace {

inbox::finding start_refusal(const char* check, const inbox::failure& why) {
  return {.check = check,
          .how = inbox::finding::level::fault,
          .text = "a service cannot start: " + why.message()};
}

/// The kind of handler that `serve` gives the queue.
inbox::detail::handler_kind handler_kind(const inbox::queue_settings& queue) {
  using enum inbox::detail::handler_kind;
  if (!queue.endpoint.url.empty())
    return single;
  if (queue.long_running && !queue.exec.empty())
    return long_running;
  if (queue.queue.settings.batch > 1)
    return batch;
  return single;
}

inbox::findings check_ingest_grants(const workspace& work,
                                    const inbox::subscription& queue) {
  if (std::ranges::count(work.config.ingests, queue.name,
                         &inbox::configured_ingest::queue)
      == 0)
    return {};
  const auto link = work.database().connect();
  if (const auto opened = link->open(); !opened)
    return {start_refusal("ingest", opened.error())};
  return inbox::detail::check_ingest_needs(*link, work.database().speaks(),
                                           queue);
}

} // namespace

inbox::findings start_checks::check(const inbox::queue_settings& queue) {
  auto found = check_schedules(queue);
  std::ranges::move(check_ingest_grants(work_, queue.queue),
                    std::back_inserter(found));
  if (const auto valid = check_settings(queue); !valid)
    found.push_back(start_refusal("settings", valid.error()));
  return found;
}

expected<void>
start_checks::check_settings(const inbox::queue_settings& queue) {
  const bool has_handler = !queue.exec.empty() || !queue.endpoint.url.empty();
  auto subscription = queue.queue;
  if (!has_handler) // a C++ handler may use it
    subscription.settings.handler_pool.reset();
  std::vector<inbox::shared_statements> alone;
  if (auto valid = inbox::detail::check_queue_start(
        work_.pool, subscription, handler_kind(queue),
        has_handler ? served_ : alone);
      !valid)
    return valid;
  if (work_.pool.notifies_always())
    if (auto channel = work_.database().speaks().channel(
          queue.queue.description);
        !channel)
      return std::unexpected{channel.error()};
  if (!has_handler)
    return {};
  serve_overrides without_program; // the doctor reports a missing one itself
  without_program.runs_on_nodes = true;
  return prepare_queues({queue}, work_.config.folder(), without_program)
    .transform([](const auto&) {});
}

inbox::findings
start_checks::check_schedules(const inbox::queue_settings& queue) const {
  auto schedules = work_.schedules;
  std::erase_if(schedules, [&queue](const auto& schedule) {
    return schedule.message.name != queue.queue.name;
  });
  if (schedules.empty())
    return {};
  const auto link = work_.database().connect();
  inbox::admin admin{work_.pool, *link};
  const auto typed = link->open().and_then(
    [&](const auto&) { return with_payload_type(admin, queue); });
  if (!typed)
    return {start_refusal("schedule", typed.error())};
  const auto& sql = work_.database().speaks();
  auto found = inbox::detail::check_schedule_needs(*link, sql, *typed);
  if (!found.empty())
    return found;
  for (const auto& schedule : schedules) {
    const auto valid = inbox::detail::check_schedule_start(*link, sql, schedule,
                                                           *typed);
    if (!valid)
      found.push_back(start_refusal("schedule", valid.error()));
  }
  return found;
}

} // namespace inboxctl
