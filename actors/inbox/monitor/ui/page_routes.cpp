#include "inbox/monitor/ui/page_routes.hpp"

#include <map>

#include "inbox/actors/service.hpp"
#include "inbox/store/mail/signal_request.hpp"
#include "inbox/table/served_queues.hpp"
#include "inbox/values/detail/json_depth.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox::actors {

namespace {

constexpr std::size_t largest_selection = 1000;

/// The ids of a request to change jobs.
/// @param is_limited refuses more than `largest_selection` of them.
expected<std::vector<value>> read_selection(const page_request& request,
                                            bool is_limited = true) {
  if (inbox::detail::is_json_too_deep(request.body))
    return refuse(errc::invalid_setting,
                  inbox::detail::too_deep_message("the request's body"));
  const auto& asked = request.fields;
  std::vector<value> ids;
  if (asked.contains("ids") && asked["ids"].is_array())
    for (const auto& id : asked["ids"])
      ids.emplace_back(id.is_string() ? id.get<std::string>() : id.dump());
  if (ids.empty()) // The admin API would take that for all jobs.
    return refuse(errc::invalid_setting,
                  R"(name the jobs: {"ids": ["17", "23"]})");
  if (is_limited && ids.size() > largest_selection)
    return refuse(errc::invalid_setting,
                  "select at most 1000 jobs in one request");
  return ids;
}

redrive_options redrive_options_of(const page_json& fields,
                                   const std::vector<value>& ids) {
  redrive_options which{.ids = ids, .children = is_set(fields, "children")};
  if (const auto step = fields.value("from_step", page_json{});
      step.is_string())
    which.from_step = step.get<std::string>();
  which.skip_message = is_set(fields, "skip_message");
  which.are_matches = is_set(fields, "in_bulk");
  return which;
}

expected<page_json> send_from_page(admin& api, const subscription& queue,
                                   std::string_view body) {
  return parse_signal_request(body)
    .map_error([](const failure& why) {
      return failure{errc::invalid_setting, why.message()};
    })
    .and_then([&](const signal_request& request) {
      return api.signal(queue, request.signal);
    })
    .map([](signal_result result) {
      return page_json{{"result", to_string(result)}};
    });
}

page_json top_keys_json(const key_report& report) {
  auto keys = page_json::array();
  for (const auto& [key, ready, waited] : report.keys)
    keys.push_back({{"key", key ? page_json(*key) : page_json{}},
                    {"ready", ready},
                    {"oldest_ready_seconds", waited}});
  return {{"keys", std::move(keys)}, {"sampled", report.is_sampled}};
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

void page_routes::add_job_views() {
  const auto get = [&](const char* path, queue_route respond) {
    server_.get(path, for_queue(std::move(respond)));
  };
  get("/api/rows", [this](const auto& queue, const auto& request) {
    return questions_.rows(queue, request.parameter("state"));
  });
  get("/api/row", [this](const auto& queue, const auto& request) {
    return questions_.row(queue, request.parameter("id"),
                          request.parameter("state") == "dead");
  });
  get("/api/job", [this](const auto& queue, const auto& request) {
    return questions_.job(queue, request.parameter("id"),
                          request.parameter("state") == "dead");
  });
  get("/api/keys", [this](const auto& queue, const page_request&) {
    return questions_.read(
      [&](admin& api) { return api.top_keys(queue).map(top_keys_json); });
  });
  get("/api/jobs", [this](const auto& queue, const page_request& request) {
    return read_search_options(request.parameter)
      .and_then([&](const search_options& options) {
        return questions_.search(queue, options);
      });
  });
}

void page_routes::add_actions() {
  const auto post = [&](const char* path, queue_route respond) {
    server_.post(path, for_queue(std::move(respond)));
  };
  post("/api/pause", [this](const auto& queue, const auto&) {
    return change_pause(queue, true);
  });
  post("/api/resume", [this](const auto& queue, const auto&) {
    return change_pause(queue, false);
  });
  post("/api/cancel", [this](const auto& queue, const page_request& request) {
    return read_selection(request).and_then([&](const auto& ids) {
      return questions_.cancel(queue, [&](admin& api) {
        return cancel_jobs(
          api, queue, ids,
          {.force = is_set(request.fields, "force"),
           .in_bulk = is_set(request.fields, "in_bulk"),
           .skips_running = is_set(request.fields, "skips_running")});
      });
    });
  });
  post("/api/retry", [this](const auto& queue, const page_request& request) {
    return read_selection(request).and_then([&](const auto& ids) {
      return questions_.change(
        [&](admin& api) { return retry_jobs(api, queue, ids); });
    });
  });
  post("/api/wake", [this](const auto& queue, const page_request& request) {
    return read_selection(request).and_then([&](const auto& ids) {
      return questions_.change(
        [&](admin& api) { return wake_jobs(api, queue, ids); });
    });
  });
  post("/api/redrive", [this](const auto& queue, const page_request& request) {
    return read_selection(request, false).and_then([&](const auto& ids) {
      return questions_.redrive(queue, redrive_options_of(request.fields, ids));
    });
  });
  post("/api/signal", [this](const auto& queue, const page_request& request) {
    return questions_.change(
      [&](admin& api) { return send_from_page(api, queue, request.body); });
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

expected<page_json> page_routes::change_pause(const subscription& queue,
                                              bool paused) {
  auto result = questions_.change(
    [&](admin& api) { return pause_or_resume(api, queue, paused); });
  if (result)
    history_.set_paused(queue.name, result->value("paused", ""));
  return result;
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
    if (const auto read = is_new ? api.processes(*queue).map(
                            [&](auto found) { living = std::move(found); })
                                 : expected<void>{};
        !read)
      return tl::make_unexpected(read.error());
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
