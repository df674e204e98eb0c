#include "inbox/monitor/ui.hpp"

#include "inbox/actors/service.hpp"
#include "inbox/monitor/ui/page.hpp"
#include "inbox/monitor/ui/page_access.hpp"
#include "inbox/monitor/ui/page_api.hpp"
#include "inbox/monitor/ui/queue_plots.hpp"
#include "inbox/monitor/ui/queue_questions.hpp"
#include "inbox/monitor/web_server.hpp"
#include "inbox/values/detail/json_depth.hpp"

namespace inbox {

using actors::page_json;

namespace {

/// Requests that are served at once.
constexpr std::size_t clients = 8;
constexpr std::size_t body_limit = 65'536;
constexpr std::size_t largest_selection = 1000;
/// One for the periodic counts and one for requests.
constexpr std::uint32_t pool_size = 2;

/// Nothing but the page's own files runs in it, whatever a row holds; and no
/// other page has it in a frame.
const httplib::Headers headers{
  {"Content-Security-Policy",
   "default-src 'none'; script-src 'self'; style-src 'self'; connect-src "
   "'self'; img-src data:; base-uri 'none'; form-action 'none'; "
   "frame-ancestors 'none'"},
  {"Cross-Origin-Resource-Policy", "same-origin"},
  {"X-Content-Type-Options", "nosniff"},
  {"Referrer-Policy", "no-referrer"},
  {"Cache-Control", "no-store"}};

const char* type_of(std::string_view file) {
  return file.ends_with(".js")    ? "text/javascript; charset=utf-8"
         : file.ends_with(".css") ? "text/css; charset=utf-8"
                                  : "text/html; charset=utf-8";
}

void tell(httplib::Response& to, int status, const page_json& what) {
  to.status = status;
  // A database may say anything, also what is no UTF-8.
  to.set_content(what.dump(-1, ' ', false, page_json::error_handler_t::replace),
                 "application/json; charset=utf-8");
}

int status_of(const failure& why) {
  switch (why.code()) {
    case errc::no_such_job:
    case errc::unknown_queue: return 404;
    case errc::missing_role:
    case errc::invalid_setting: return 400;
    default: return 503;
  }
}

bool is_forwarded(const httplib::Request& request) {
  return std::ranges::any_of(
    std::array{"Forwarded", "Via", "X-Forwarded-For", "X-Real-IP"},
    [&](const char* name) { return request.has_header(name); });
}

expected<std::vector<std::string>> read_ids_of(const std::string& body) {
  if (detail::is_json_too_deep(body))
    return refuse(errc::invalid_setting,
                  detail::too_deep_message("the request's body"));
  const auto asked = page_json::parse(body, nullptr, false);
  std::vector<std::string> ids;
  if (asked.is_object() && asked.contains("ids") && asked["ids"].is_array())
    for (const auto& id : asked["ids"])
      ids.push_back(id.is_string() ? id.get<std::string>() : id.dump());
  if (ids.empty())
    return refuse(errc::invalid_setting,
                  "name the jobs: {\"ids\": [\"17\", \"23\"]}");
  return ids;
}

/// The ids of a request to cancel or retry jobs.
expected<std::vector<value>> read_selection(const std::string& body) {
  return read_ids_of(body).and_then(
    [](const auto& ids) -> expected<std::vector<value>> {
      if (ids.size() > largest_selection)
        return refuse(errc::invalid_setting,
                      "select at most 1000 jobs in one request");
      return std::vector<value>(ids.begin(), ids.end());
    });
}

/// The `features` of each queue.
page_json features_of(const std::vector<job_counter>& shown,
                      std::vector<subscription> known) {
  for (const auto& counter : shown)
    known.push_back(counter.queue());
  auto all = page_json::array();
  for (const auto& counter : shown)
    all.push_back(actors::queue_features(counter.queue(), known));
  return all;
}

} // namespace

class ui::body {
public:
  body(const actors::connection_source& source, pool over,
       std::vector<job_counter> queues, ui_settings how, bool shows_token,
       const service* host)
    : how_{std::move(how)},
      host_{host},
      shows_token_{shows_token},
      queues_{std::move(queues)},
      features_(features_of(queues_, how_.other_queues)),
      history_{source, queues_, how_.figures},
      questions_{std::move(over), history_.connections()},
      access_{how_.address, how_.token, !shows_token} {
    auto& answers = server_.answers();
    answers.set_default_headers(headers);
    answers.set_exception_handler([](const auto&, auto& to, auto) {
      tell(to, 500, {{"error", "the request failed"}});
    });
    server_.repeat(200ms, [this] { questions_.check_deadline(); });
    if (how_.figures)
      server_.repeat(2s, [this] { history_.ask_services(); });
    show_page();
    answer_questions();
    add_views();
    add_actions();
  }

  ~body() { questions_.stop(); }

  expected<void> listen() {
    return server_.listen("the page", how_.address, how_.port);
  }

  std::string url() const {
    const bool is_v6 = how_.address.find(':') != std::string::npos
                       && !how_.address.starts_with('[');
    return "http://" + (is_v6 ? "[" + how_.address + "]" : how_.address) + ":"
           + std::to_string(server_.port()) + "/"
           + (shows_token_ ? "#token=" + how_.token : "");
  }

private:
  using asked = httplib::Request;
  using answer = std::function<expected<page_json>(const asked&)>;

  void show_page() {
    for (const auto& file : actors::page_files()) {
      const auto show = [&file](const asked&, httplib::Response& to) {
        to.set_content(file.text.data(), file.text.size(), type_of(file.name));
      };
      const auto path = "/" + std::string{file.name};
      server_.answers().Get(path == "/index.html" ? "/" : path, show);
    }
  }

  void answer_questions() {
    auto& answers = server_.answers();
    answers.Get("/api/queues", guarded(false, [this](const asked& by) {
                  const auto after = by.get_param_value("after");
                  return overview(std::strtoll(after.c_str(), nullptr, 10));
                }));
    answers.Get("/api/rows", guarded(false, [this](const asked& by) {
                  return find(by).and_then([&](const auto* queue) {
                    return questions_.rows(*queue, by.get_param_value("state"));
                  });
                }));
    answers.Get("/api/row", guarded(false, [this](const asked& by) {
                  return find(by).and_then([&](const auto* queue) {
                    return questions_.row(*queue, by.get_param_value("id"),
                                          by.get_param_value("state")
                                            == "dead");
                  });
                }));
    answers.Post("/api/redrive", guarded(true, [this](const asked& by) {
                   return find(by).and_then([&](const auto* queue) {
                     return read_ids_of(by.body).and_then([&](const auto& ids) {
                       return questions_.redrive(*queue, ids);
                     });
                   });
                 }));
  }

  void add_views() {
    auto& routes = server_.answers();
    routes.Get("/api/jobs", for_queue(false, [this](const auto& queue,
                                                    const asked& request) {
                 return actors::read_search_options([&](const char* name) {
                          return request.get_param_value(name);
                        })
                   .and_then([&](const search_options& options) {
                     return questions_.read([&](admin& api) {
                       return actors::search_jobs(api, queue, options);
                     });
                   });
               }));
    routes.Get(
      "/api/job",
      for_queue(false, [this](const auto& queue, const asked& request) {
        return questions_.job(queue, request.get_param_value("id"),
                              request.get_param_value("state") == "dead");
      }));
    routes.Get(
      "/api/schedules", guarded(false, [this](const asked&) {
        return questions_.read([this](admin& api) { return schedules(api); });
      }));
    routes.Get("/api/outbox", guarded(false, [this](const asked& request) {
                 return outbox(request.get_param_value("name"));
               }));
  }

  void add_actions() {
    auto& routes = server_.answers();
    for (const bool pauses : {true, false})
      routes.Post(pauses ? "/api/pause" : "/api/resume",
                  for_queue(true, [=, this](const auto& queue, const asked&) {
                    return set_paused(queue, pauses);
                  }));
    routes.Post(
      "/api/cancel",
      for_queue(true, [this](const auto& queue, const asked& request) {
        return read_selection(request.body).and_then([&](const auto& ids) {
          return questions_.cancel(queue, ids);
        });
      }));
    routes.Post(
      "/api/retry",
      for_queue(true, [this](const auto& queue, const asked& request) {
        return read_selection(request.body).and_then([&](const auto& ids) {
          return questions_.change(
            [&](admin& api) { return actors::retry_jobs(api, queue, ids); });
        });
      }));
  }

  page_json overview(std::int64_t after) const {
    auto all = history_.tell(after);
    for (std::size_t at = 0; at < queues_.size(); ++at)
      all["queues"][at]["features"] = features_[at];
    all["read_only"] = how_.read_only;
    all["outboxes"] = page_json::array();
    for (const auto& one : how_.outboxes)
      all["outboxes"].push_back(one.name);
    return all;
  }

  expected<page_json> set_paused(const subscription& queue, bool paused) {
    auto result = questions_.change(
      [&](admin& api) { return actors::set_paused(api, queue, paused); });
    if (result)
      history_.set_paused(queue.name, result->value("paused", ""));
    return result;
  }

  page_json schedules(admin& api) const {
    auto all = page_json::array();
    for (const auto& [name, queue, cron] : how_.schedules)
      all.push_back(actors::schedule_json(api, **find(queue), name, cron));
    if (host_ && all.empty())
      for (const auto& schedule : host_->snapshot().schedules)
        all.push_back(
          {{"name", schedule.name}, {"next", to_rfc3339(schedule.next)}});
    return {{"schedules", std::move(all)}};
  }

  expected<page_json> outbox(const std::string& name) {
    const auto found = std::ranges::find(how_.outboxes, name,
                                         &subscription::name);
    if (found == how_.outboxes.end())
      return refuse(errc::unknown_queue,
                    "this page has no outbox called \"" + name + "\"");
    return questions_.read(
      [&](admin& api) { return actors::outbox_json(api, *found); });
  }

  /// A guarded route about the queue that the parameter `queue` names.
  httplib::Server::Handler for_queue(
    bool wants_change,
    std::function<expected<page_json>(const subscription&, const asked&)>
      respond) {
    return guarded(
      wants_change, [this, respond = std::move(respond)](const asked& request) {
        return find(request).and_then(
          [&](const subscription* queue) { return respond(*queue, request); });
      });
  }

  /// Asks who it is before it answers.
  httplib::Server::Handler guarded(bool wants_change, answer by) {
    return [this, wants_change, by = std::move(by)](const asked& what,
                                                    httplib::Response& to) {
      const auto refused = access_.refuse(
        {what.get_header_value("Host"), what.get_header_value("Origin"),
         what.get_header_value("Authorization"), wants_change,
         is_forwarded(what)});
      if (refused)
        return tell(to, refused->status, {{"error", refused->why}});
      if (wants_change && how_.read_only)
        return tell(to, 403, {{"error", "this page is read-only"}});
      const auto told = by(what);
      told ? tell(to, 200, *told)
           : tell(to, status_of(told.error()),
                  {{"error", told.error().to_string()}});
    };
  }

  expected<const subscription*> find(const asked& by) const {
    return find(by.get_param_value("queue"));
  }

  expected<const subscription*> find(const std::string& name) const {
    for (const auto& counter : queues_)
      if (counter.queue().name == name)
        return &counter.queue();
    return refuse(errc::unknown_queue,
                  "this page has no queue called \"" + name + "\"");
  }

  const ui_settings how_;
  const service* host_;    ///< null unless the page shows a service
  const bool shows_token_; ///< nobody else knows it
  const std::vector<job_counter> queues_;
  const page_json features_; ///< beside each queue
  actors::queue_plots history_;
  actors::queue_questions questions_;
  const actors::page_access access_;
  actors::web_server server_{clients,
                             body_limit}; ///< Last: it uses the others.
};

expected<ui> ui::open(pool over, std::vector<subscription> queues,
                      ui_settings how) {
  if (!over.to)
    return tl::make_unexpected(over.to.error());
  const auto size = std::clamp(over.connection_limit.value_or(pool_size), 1U,
                               pool_size);
  return open_with({.database = *over.to, .size = size}, over,
                   std::move(queues), std::move(how), nullptr);
}

expected<ui> ui::open(const service& shown, ui_settings how) {
  const auto tables = shown.tables();
  if (tables.empty() || tables.front().has_records)
    return refuse(errc::unknown_queue,
                  "the service has no queue for the page to show; check its "
                  "database URL, and declare its queues first");
  if (!how.figures)
    how.figures = [&shown] { return shown.snapshot().queues; };
  const auto& first = tables.front();
  if (how.outboxes.empty())
    for (const auto& one : tables)
      if (one.has_records && one.in->description() == first.in->description())
        how.outboxes.push_back(one.of);
  return open_with({first.in, first.pool, pool_size},
                   {.to = first.in, .listen_notify = first.listen_notify},
                   shown.queues(), std::move(how), &shown);
}

expected<ui> ui::open_with(const actors::connection_source& source, pool over,
                           std::vector<subscription> queues, ui_settings how,
                           const service* host) {
  if (queues.empty() && how.outboxes.empty())
    return refuse(errc::unknown_queue,
                  "there is no queue for the page to show");
  for (const auto& schedule : how.schedules)
    if (std::ranges::count(queues, schedule.queue, &subscription::name) == 0)
      return refuse(errc::unknown_queue,
                    "the schedule \"" + schedule.name + "\" names the queue \""
                      + schedule.queue + "\", which the page does not show");
  const bool has_token = !how.token.empty();
  if (!has_token && !actors::is_local(how.address))
    return refuse(errc::invalid_setting,
                  "other hosts can reach " + how.address
                    + ", and the page shows the contents of jobs; set a token, "
                      "or listen on 127.0.0.1");
  if (!has_token)
    how.token = actors::make_token();
  if (how.token.empty())
    return refuse(errc::invalid_setting,
                  "cannot generate a random token on this system; set one");
  std::vector<job_counter> shown;
  for (auto& queue : queues) {
    auto one = job_counter::make(*source.database, std::move(queue));
    if (!one)
      return tl::make_unexpected(std::move(one.error()));
    shown.push_back(std::move(*one));
  }
  auto made = std::make_unique<body>(source, std::move(over), std::move(shown),
                                     std::move(how), !has_token, host);
  return made->listen().map([&] { return ui{std::move(made)}; });
}

ui::ui(std::unique_ptr<body> made) noexcept : body_{std::move(made)} {}
ui::ui(ui&&) noexcept = default;
ui& ui::operator=(ui&&) noexcept = default;
ui::~ui() = default;

std::string ui::url() const {
  return body_->url();
}

} // namespace inbox
