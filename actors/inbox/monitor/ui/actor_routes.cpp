// The routes that show durable actors, repair their mail, and erase an actor or
// a job.

#include "inbox/monitor/ui/actor_views.hpp"
#include "inbox/monitor/ui/page_routes.hpp"
#include "inbox/values/text/numbers.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox::actors {

namespace {

/// Below the deadline of a change, so that the user learns how many were sent.
constexpr auto resend_time = 15s;

expected<std::string> required_text(const page_json& body, const char* name) {
  const auto field = body.find(name);
  if (field == body.end() || !field->is_string())
    return refuse(errc::invalid_setting,
                  "the request's body must be a JSON object with the string \""
                    + std::string{name} + "\"");
  return field->get<std::string>();
}

/// A database would refuse other text with an error about its SQL.
expected<void> check_key_parameters(const page_request& request) {
  for (const auto* name : {"key", "prefix", "after"})
    if (const auto text = request.parameter(name);
        !is_utf8(text) || text.find('\0') != std::string::npos)
      return refuse(
        errc::invalid_setting,
        std::string{name} + " must be UTF-8, without a NUL character");
  return {};
}

/// The number is text, because JavaScript rounds large integers.
expected<std::int64_t> required_number(const page_json& body,
                                       const char* name) {
  return required_text(body, name)
    .and_then([name](const std::string& text) -> expected<std::int64_t> {
      if (const auto number = parse_number<std::int64_t>(text))
        return *number;
      return refuse(
        errc::invalid_setting,
        "\"" + std::string{name} + "\" must be a message's number, in digits");
    });
}

/// Calls `change` with the job and the number of the message that `body` names.
template <class Change>
expected<page_json> change_message(const page_json& body, Change change) {
  const auto id = required_text(body, "id");
  const auto number = required_number(body, "number");
  if (!id || !number)
    return std::unexpected(id ? number.error() : id.error());
  if (const auto done = change(*id, *number); !done)
    return std::unexpected(done.error());
  return page_json{{"changed", true}};
}

expected<page_json> set_one_aside(admin& api, const subscription& queue,
                                  const page_json& body) {
  return change_message(body, [&](const value& id, std::int64_t number) {
    return api.set_aside(queue, id, {.number = number});
  });
}

expected<page_json> resend_one(admin& api, const subscription& queue,
                               const page_json& body) {
  return change_message(body, [&](const value& id, std::int64_t number) {
    return api.resend_message(queue, id, number);
  });
}

expected<page_json> discard_one(admin& api, const subscription& queue,
                                const page_json& body) {
  return change_message(body, [&](const value& id, std::int64_t number) {
    return api.discard_message(queue, id, number);
  });
}

expected<page_json> set_hang_aside(admin& api, const subscription& queue,
                                   const page_json& body) {
  return required_text(body, "key")
    .and_then(
      [&](const std::string& key) { return api.set_hanging_aside(queue, key); })
    .transform([](const hanging_message& message) {
      return page_json{{"name", message.name}, {"process", message.process}};
    });
}

/// `body` has a part of the error, or names a group of /api/failures.
expected<change_result> resend_selected(admin& api, const subscription& queue,
                                        const page_json& body,
                                        const change_options& options) {
  if (!body.contains("pattern"))
    return required_text(body, "error").and_then([&](const std::string& error) {
      return api.resend_messages(queue, error, options);
    });
  const auto pattern = required_text(body, "pattern");
  const auto last = required_number(body, "last_number");
  if (!pattern || !last)
    return std::unexpected(pattern ? last.error() : pattern.error());
  return api.resend_group(queue, {.pattern = *pattern, .last_number = *last},
                          options);
}

expected<page_json> resend_by_error(admin& api, const subscription& queue,
                                    const page_json& body) {
  const auto deadline = std::chrono::steady_clock::now() + resend_time;
  bool timed_out = false;
  const auto has_time = [&](std::uint64_t) {
    timed_out = std::chrono::steady_clock::now() >= deadline;
    return !timed_out;
  };
  return resend_selected(api, queue, body,
                         {.dry_run = is_set(body, "dry_run"),
                          .progress = has_time,
                          .with_told = is_set(body, "with_told")})
    .transform([&](const change_result& done) {
      return page_json{{"resent", done.rows},
                       {"kept", done.kept},
                       {"why", done.why ? done.why->message() : ""},
                       {"timed_out", timed_out}};
    });
}

/// A mistyped `dry_run` is refused, so that it cannot delete anything.
expected<page_json> erase_one(admin& api, const subscription& queue,
                              const page_json& body) {
  const bool has_key = body.contains("key");
  const auto name = required_text(body, has_key ? "key" : "id");
  if (!name)
    return std::unexpected(name.error());
  if ((has_key && body.contains("id")) || name->contains('\0')
      || !body.value("dry_run", page_json(false)).is_boolean())
    return refuse(
      errc::invalid_setting,
      R"(send either "id" or "key", without a NUL character; "dry_run" must be true or false)");
  return api
    .erase(queue, {.id = has_key ? value{} : value{*name},
                   .key = has_key ? std::optional{*name} : std::nullopt,
                   .dry_run = is_set(body, "dry_run"),
                   .wait = cancel_wait})
    .transform([](const erase_result& rows) {
      return page_json{{"jobs", rows.jobs},
                       {"unread", rows.unread},
                       {"set_aside", rows.set_aside},
                       {"replies", rows.replies},
                       {"routed", rows.routed}};
    });
}

} // namespace

void page_routes::add_actor_views() {
  const auto get = [&](const char* path, queue_route respond) {
    server_.get(path, [route = for_queue(std::move(respond))](
                        const page_request& request) {
      return check_key_parameters(request).and_then(
        [&] { return route(request); });
    });
  };
  get("/api/actors", [this](const auto& queue, const page_request& request) {
    return questions_.read([&](admin& api) {
      return actor_page_json(api, queue,
                             {.prefix = request.parameter("prefix"),
                              .after = request.parameter("after")});
    });
  });
  get("/api/actor", [this](const auto& queue, const page_request& request) {
    return questions_.query(queue, [&](admin& api, const auto& tables) {
      return api.show_actor(queue, request.parameter("key"), {.limit = 1})
        .and_then([&](const actor_details& found) {
          return job_json(api, tables, found.id, false);
        });
    });
  });
  get("/api/actor-report", [this](const auto& queue, const page_request&) {
    return questions_.query(queue, [&](admin&, const auto& tables) {
      return history_.read_actors(tables.database, queue);
    });
  });
  get("/api/failures", [this](const auto& queue, const page_request&) {
    return questions_.read(
      [&](admin& api) { return message_failures_json(api, queue); });
  });
}

void page_routes::add_mail_actions() {
  const auto post = [&](const char* path, auto* change) {
    const auto respond = [this, change](const subscription& queue,
                                        const page_request& request) {
      return questions_.change(
        [&](admin& api) { return change(api, queue, request.fields); });
    };
    server_.post(path, for_queue(respond));
  };
  post("/api/set-aside", set_one_aside);
  post("/api/set-aside-hanging", set_hang_aside);
  post("/api/resend", resend_one);
  post("/api/resend-all", resend_by_error);
  post("/api/discard", discard_one);
  server_.post("/api/erase", for_queue([this](const subscription& queue,
                                              const page_request& request) {
                 return questions_.cancel(queue, [&](admin& api) {
                   return erase_one(api, queue, request.fields);
                 });
               }));
}

} // namespace inbox::actors
