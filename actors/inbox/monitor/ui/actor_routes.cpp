// The routes that show durable actors and repair their mail.

#include "inbox/monitor/ui/actor_views.hpp"
#include "inbox/monitor/ui/page_routes.hpp"
#include "inbox/values/detail/json_depth.hpp"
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

/// Calls `change` with the job and the number of the message that `body` names.
/// The number is text, because JavaScript rounds large integers.
template <class Change>
expected<page_json> change_message(const page_json& body, Change change) {
  const auto id = required_text(body, "id");
  const auto text = required_text(body, "number");
  if (!id || !text)
    return tl::make_unexpected((id ? text : id).error());
  const auto number = parse_number<std::int64_t>(*text);
  if (!number)
    return refuse(errc::invalid_setting,
                  "\"number\" must be a message's number, in digits");
  if (const auto done = change(*id, *number); !done)
    return tl::make_unexpected(done.error());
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
    .map([](const hanging_message& message) {
      return page_json{{"name", message.name}, {"process", message.process}};
    });
}

expected<page_json> resend_by_error(admin& api, const subscription& queue,
                                    const page_json& body) {
  const auto error = required_text(body, "error");
  if (!error)
    return tl::make_unexpected(error.error());
  const auto deadline = std::chrono::steady_clock::now() + resend_time;
  bool timed_out = false;
  const auto has_time = [&](std::uint64_t) {
    timed_out = std::chrono::steady_clock::now() >= deadline;
    return !timed_out;
  };
  const bool dry_run = body.value("dry_run", page_json{}) == true;
  return api
    .resend_messages(
      queue, *error,
      {.dry_run = dry_run,
       .progress = has_time,
       .with_told = body.value("with_told", page_json{}) == true})
    .map([&](const change_result& done) {
      return page_json{{"resent", done.rows},
                       {"kept", done.kept},
                       {"why", done.why ? done.why->message() : ""},
                       {"timed_out", timed_out}};
    });
}

} // namespace

void page_routes::add_actor_views(page_server& server) {
  const auto get = [&](const char* path, queue_route respond) {
    server.get(path, [route = for_queue(std::move(respond))](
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
    return questions_.actor(queue, request.parameter("key"));
  });
  get("/api/actor-report", [this](const auto& queue, const page_request&) {
    return questions_.query([&](connection& database) {
      return history_.read_actors(database, queue);
    });
  });
  get("/api/failures", [this](const auto& queue, const page_request&) {
    return questions_.read(
      [&](admin& api) { return message_failures_json(api, queue); });
  });
}

void page_routes::add_mail_actions(page_server& server) {
  const auto post = [&](const char* path, auto* change) {
    const auto respond = [this, change](const subscription& queue,
                                        const page_request& request) {
      const auto body = inbox::detail::is_json_too_deep(request.body)
                          ? page_json{}
                          : page_json::parse(request.body, nullptr, false);
      return questions_.change(
        [&](admin& api) { return change(api, queue, body); });
    };
    server.post(path, for_queue(respond));
  };
  post("/api/set-aside", set_one_aside);
  post("/api/set-aside-hanging", set_hang_aside);
  post("/api/resend", resend_one);
  post("/api/resend-all", resend_by_error);
  post("/api/discard", discard_one);
}

} // namespace inbox::actors
