// The routes that pause queues and change jobs.

#include "inbox/monitor/ui/page_routes.hpp"
#include "inbox/store/mail/signal_request.hpp"
#include "inbox/values/detail/json_depth.hpp"

namespace inbox::actors {

namespace {

/// Stored with a pause and with a request to cancel.
constexpr auto operator_name = "the web UI";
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

const char* key_of(cancel_state state) {
  switch (state) {
    case cancel_state::cancelled: return "cancelled";
    case cancel_state::in_work: return "running";
    case cancel_state::cleaning_up: return "cleaning_up";
    case cancel_state::requested: return "requested";
    case cancel_state::too_late: return "too_late";
    case cancel_state::rejected: return "rejected";
    default: return "missing";
  }
}

expected<page_json> cancel_each(admin& api, const subscription& queue,
                                const std::vector<value>& ids,
                                cancel_options options) {
  std::uint64_t unread = 0;
  std::size_t completed = 0;
  std::optional<failure> why;
  options.wait = cancel_wait;
  options.by = operator_name;
  options.report = [&](const cancel_report& job) {
    unread += job.unread_messages;
    completed += job.has_completed ? 1 : 0;
    why = why ? why : job.why;
  };
  return api.cancel(queue, ids, options)
    .transform([&](const std::vector<cancel_state>& states) {
      page_json result{{"cancelled", page_json::array()},
                       {"running", page_json::array()},
                       {"missing", page_json::array()}};
      for (std::size_t at = 0; at < ids.size(); ++at)
        result[key_of(states[at])].push_back(id_text(ids[at]));
      if (unread > 0)
        result["unread_messages"] = unread;
      if (completed > 0)
        result["completed"] = completed;
      if (why)
        result["why"] = why->to_string();
      return result;
    });
}

/// Waits some seconds for running handlers to stop. With `in_bulk`, the ids
/// are the matches of a search, and typed actors among them are kept.
expected<page_json> cancel_jobs(admin& api, const subscription& queue,
                                const std::vector<value>& ids,
                                const page_json& fields) {
  const cancel_options options{
    .force = is_set(fields, "force"),
    .in_bulk = is_set(fields, "in_bulk"),
    .skips_running = is_set(fields, "skips_running")};
  if (!options.in_bulk)
    return cancel_each(api, queue, ids, options);
  return inbox::detail::separate_actors(api, queue, ids)
    .and_then([&](const auto& matches) {
      auto result = cancel_each(api, queue, matches.jobs, options);
      if (result && !matches.actors.empty())
        (*result)["actors_kept"] = matches.actors.size();
      return result;
    });
}

/// Adds how many jobs were left as they were and why, if there is a reason.
page_json with_kept(page_json result, const change_result& done) {
  if (done.why)
    result.update({{"kept", done.kept}, {"why", done.why->to_string()}});
  return result;
}

page_json retried_json(const change_result& done) {
  return with_kept(
    {{"retried", done.rows}, {"missing", array_json(done.missing, id_text)}},
    done);
}

page_json woken_json(const change_result& done) {
  return with_kept({{"woken", done.rows}}, done);
}

/// Puts dead letters back into their queue.
expected<page_json> redrive_jobs(admin& api, const subscription& queue,
                                 const std::vector<value>& ids,
                                 const page_json& fields) {
  redrive_options which{.ids = ids, .children = is_set(fields, "children")};
  if (const auto step = fields.value("from_step", page_json{});
      step.is_string())
    which.from_step = step.get<std::string>();
  which.skip_message = is_set(fields, "skip_message");
  which.are_matches = is_set(fields, "in_bulk");
  return api.redrive(queue, which).transform([](const change_result& done) {
    page_json result{{"redriven", done.rows},
                     {"kept", done.kept},
                     {"why", done.why ? done.why->to_string() : ""}};
    for (const auto& id : done.may_fail_again)
      result["may_fail_again"].push_back(id_text(id));
    return result;
  });
}

expected<page_json> send_from_page(admin& api, const subscription& queue,
                                   std::string_view body) {
  return parse_signal_request(body)
    .transform_error([](const failure& why) {
      return failure{errc::invalid_setting, why.message()};
    })
    .and_then([&](const signal_request& request) {
      return api.signal(queue, request.signal);
    })
    .transform([](signal_result result) {
      return page_json{{"result", to_string(result)}};
    });
}

} // namespace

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
        return cancel_jobs(api, queue, ids, request.fields);
      });
    });
  });
  post("/api/retry", [this](const auto& queue, const page_request& request) {
    return read_selection(request).and_then([&](const auto& ids) {
      return questions_.change([&](admin& api) {
        return api.retry_now(queue, ids).transform(retried_json);
      });
    });
  });
  post("/api/wake", [this](const auto& queue, const page_request& request) {
    return read_selection(request).and_then([&](const auto& ids) {
      return questions_.change(
        [&](admin& api) { return api.wake(queue, ids).transform(woken_json); });
    });
  });
  post("/api/redrive", [this](const auto& queue, const page_request& request) {
    return read_selection(request, false).and_then([&](const auto& ids) {
      return questions_.change([&](admin& api) {
        return redrive_jobs(api, queue, ids, request.fields);
      });
    });
  });
  post("/api/signal", [this](const auto& queue, const page_request& request) {
    return questions_.change(
      [&](admin& api) { return send_from_page(api, queue, request.body); });
  });
}

expected<page_json> page_routes::change_pause(const subscription& queue,
                                              bool paused) {
  auto result = questions_.change([&](admin& api) {
    return (paused ? api.pause(queue, operator_name) : api.resume(queue))
      .and_then([&](bool changed) {
        return api.paused_since(queue).transform([changed](const auto& since) {
          return page_json{{"changed", changed},
                           {"paused", since.value_or("")}};
        });
      });
  });
  if (result)
    history_.set_paused(queue.name, result->value("paused", ""));
  return result;
}

} // namespace inbox::actors
