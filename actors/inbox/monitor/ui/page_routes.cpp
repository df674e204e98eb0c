#include "inbox/monitor/ui/page_routes.hpp"

#include <map>

#include "inbox/actors/service.hpp"
#include "inbox/table/served_queues.hpp"

namespace inbox::actors {

namespace {

constexpr std::uint32_t records_shown = 10;

/// The last and next time of a schedule, or the `error` of reading them.
page_json schedule_json(admin& api, const subscription& queue,
                        const std::string& name, const std::string& cron) {
  page_json schedule{{"name", name}, {"queue", queue.name}, {"cron", cron}};
  if (const auto times = api.schedule(queue, name, cron)) {
    schedule["last"] = time_or_null(times->last);
    schedule["next"] = to_rfc3339(times->next);
  } else {
    schedule["error"] = times.error().to_string();
  }
  return schedule;
}

page_json outbox_record_json(const record_summary& record) {
  return {{"id", id_text(record.id)},
          {"key", text_or_null(record.partition_key)},
          {"created_at", text_or_null(record.created_at)},
          {"last_error", text_or_null(record.last_error)}};
}

/// An outbox's counts, lag and first waiting records.
expected<page_json> outbox_json(admin& api, const subscription& outbox) {
  const bool keeps_processed = outbox.description.has(
    column_role::processed_at);
  return api.record_stats(outbox).and_then([&](const record_counts& counts) {
    return api.list_records(outbox, {.limit = records_shown})
      .transform([&](const record_page& page) {
        const auto& lag = counts.oldest_seconds;
        return page_json{
          {"name", outbox.name},
          {"table", outbox.description.name().qualified()},
          {"waiting", counts.waiting},
          {"processed",
           keeps_processed ? page_json(counts.processed) : page_json{}},
          {"lag_seconds", lag ? page_json(*lag) : page_json{}},
          {"records", array_json(page.records, outbox_record_json)}};
      });
  });
}

/// The `features` of each queue.
page_json features_of(const std::vector<job_counter>& shown,
                      std::vector<subscription> known) {
  for (const auto& counter : shown)
    known.push_back(counter.queue());
  return array_json(shown, [&known](const job_counter& counter) {
    return queue_features(counter.queue(), known);
  });
}

} // namespace

page_routes::page_routes(const connection_source& source, pool database,
                         std::vector<job_counter> queues, ui_settings settings,
                         bool is_token_generated, const service* host)
  : settings_{std::move(settings)},
    host_{host},
    features_(features_of(queues, settings_.other_queues)),
    history_{source, std::move(queues), settings_.figures,
             settings_.standard_table},
    questions_{std::move(database), history_.connections()},
    server_{settings_, is_token_generated} {
  server_.repeat(200ms, [this] { questions_.check_deadline(); });
  if (settings_.figures)
    server_.repeat(2s, [this] { history_.ask_services(); });
  add_overviews();
  add_job_views();
  add_actions();
  add_actor_views();
  add_mail_actions();
}

void page_routes::add_overviews() {
  server_.get("/api/queues", [this](const page_request& request) {
    return overview(
      std::strtoll(request.parameter("after").c_str(), nullptr, 10));
  });
  server_.get("/api/schedules", [this](const page_request&) {
    return questions_.read([this](admin& api) { return schedules(api); });
  });
  server_.get("/api/processes", [this](const page_request&) {
    return questions_.read([this](admin& api) { return processes(api); });
  });
  server_.probe("/health/live", [this] {
    return questions_.logins_refused_for() <= settings_.refused_login_limit;
  });
  server_.probe("/health/ready", [this] { return history_.is_connected(); });
  server_.get("/api/outbox", [this](const page_request& request) {
    return outbox(request.parameter("name"));
  });
}

page_server::route page_routes::for_queue(queue_route respond) const {
  return [this, respond = std::move(respond)](const page_request& request) {
    return find(request.parameter("queue"))
      .and_then(
        [&](const subscription* queue) { return respond(*queue, request); });
  };
}

expected<const subscription*> page_routes::find(const std::string& name) const {
  for (const auto* queue : history_.queues())
    if (queue->name == name)
      return queue;
  return refuse(errc::unknown_queue,
                "this page has no queue called \"" + name + "\"");
}

page_json page_routes::overview(std::int64_t after) const {
  auto all = history_.tell(after);
  const auto queues = history_.queues();
  for (std::size_t at = 0; at < all["queues"].size(); ++at)
    all["queues"][at]["features"] = at < features_.size()
                                      ? features_[at]
                                      : queue_features(*queues[at], {});
  all["read_only"] = settings_.read_only;
  all["outboxes"] = array_json(settings_.outboxes,
                               std::mem_fn(&subscription::name));
  return all;
}

page_json page_routes::schedules(admin& api) const {
  auto all = page_json::array();
  for (const auto& [name, queue, cron] : settings_.schedules)
    all.push_back(schedule_json(api, **find(queue), name, cron));
  if (host_ && all.empty())
    for (const auto& schedule : host_->snapshot().schedules)
      all.push_back(
        {{"name", schedule.name}, {"next", to_rfc3339(schedule.next)}});
  return {{"schedules", std::move(all)}};
}

/// A queue in a schema without heartbeats does not count as unserved.
expected<page_json> page_routes::processes(admin& api) const {
  page_json all{{"processes", page_json::array()},
                {"unserved", page_json::array()},
                {"known", false}};
  std::map<std::string, process_list> by_schema;
  for (const auto* queue : history_.queues()) {
    const auto [entry, is_new] = by_schema.try_emplace(
      std::string{queue->description.name().schema()});
    auto& living = entry->second;
    if (const auto read = is_new ? api.processes(*queue).transform(
                            [&](auto found) { living = std::move(found); })
                                 : expected<void>{};
        !read)
      return std::unexpected(read.error());
    if (!living)
      continue;
    all["known"] = true;
    if (is_new)
      std::ranges::transform(*living, std::back_inserter(all["processes"]),
                             process_json<page_json>);
    if (std::ranges::none_of(*living, [queue](const auto& process) {
          return can_run_queue(process, *queue);
        }))
      all["unserved"].push_back(queue->name);
  }
  return all;
}

expected<page_json> page_routes::outbox(const std::string& name) {
  const auto found = std::ranges::find(settings_.outboxes, name,
                                       &subscription::name);
  if (found == settings_.outboxes.end())
    return refuse(errc::unknown_queue,
                  "this page has no outbox called \"" + name + "\"");
  return questions_.read([&](admin& api) { return outbox_json(api, *found); });
}

} // namespace inbox::actors
