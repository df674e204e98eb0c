#include "inbox/store/mail/signal_request.hpp"

#include <algorithm>
#include <array>

#include <nlohmann/json.hpp>

#include "inbox/values/detail/json_depth.hpp"
#include "inbox/values/text/numbers.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox {

namespace {

using request_json = nlohmann::json;

constexpr std::array<std::string_view, 5> text_fields{"queue", "key", "signal",
                                                      "topic", "message_key"};

std::unexpected<failure> bad_request(const std::string& why) {
  return refuse(errc::undecodable,
                why
                  + R"(; write {"queue": "orders", "key": "order-17", )"
                    R"("signal": "approved", "value": true})");
}

expected<void> check_request_fields(const request_json& request) {
  for (const auto& [name, field] : request.items()) {
    const bool is_text = std::ranges::count(text_fields, name) > 0;
    if (!is_text && name != "id" && name != "value" && name != "start")
      return bad_request("the field \"" + to_printable(name, 60)
                         + "\" is unknown");
    if (is_text && !field.is_string())
      return bad_request("\"" + name + "\" is not a string");
    if (name == "id" && !field.is_string() && !field.is_number_integer())
      return bad_request("\"id\" is not a whole number");
  }
  if (request.contains("id") == request.contains("key"))
    return bad_request(R"(exactly one of "id" and "key" is needed)");
  if (request.contains("signal") == request.contains("topic"))
    return bad_request(R"(exactly one of "signal" and "topic" is needed)");
  return {};
}

/// A string as it is, and anything else as JSON.
std::optional<std::string> request_text(const request_json& request,
                                        const char* name) {
  const auto field = request.find(name);
  if (field == request.end())
    return std::nullopt;
  return field->is_string() ? field->get<std::string>() : field->dump();
}

} // namespace

expected<signal_request> parse_signal_request(std::string_view text) {
  if (detail::is_json_too_deep(text))
    return refuse(errc::undecodable, detail::too_deep_message("the request"));
  auto request = request_json::parse(text, nullptr, false);
  if (!request.is_object() || text.find('\0') != std::string_view::npos)
    return bad_request("the request is not a JSON object");
  // Many JSON libraries write a field that is not set as null.
  for (auto field = request.begin(); field != request.end();)
    field = field->is_null() ? request.erase(field) : std::next(field);
  return check_request_fields(request).transform([&request] {
    const bool is_message = request.contains("topic");
    return signal_request{
      .queue = request_text(request, "queue").value_or(""),
      .signal = {.job = request_text(request, "id").value_or(""),
                 .name = request_text(request, is_message ? "topic" : "signal")
                           .value_or(""),
                 .json = request.value("value", request_json{}).dump(),
                 .key = request_text(request, "key"),
                 .is_message = is_message,
                 .message_key = request_text(request, "message_key"),
                 .start = request_text(request, "start")}};
  });
}

expected<signal_request> parse_routed_request(std::string_view text) {
  auto request = parse_signal_request(text);
  if (request && request->queue.empty())
    return refuse(errc::undecodable,
                  R"(the request has no "queue"; name the workflow's queue)");
  if (!request || request->signal.key)
    return request;
  const auto id = parse_number<std::int64_t>(id_text(request->signal.job));
  if (!id)
    return refuse(errc::undecodable,
                  R"("id" is not a job's id; address a unique key with "key")");
  request->signal.job = *id;
  return request;
}

expected<std::string> write_signal_request(std::string_view queue,
                                           const job_signal& signal) {
  const std::pair<std::string, std::optional<std::string>> fields[] = {
    {"queue", std::string{queue}},
    {signal.key ? "key" : "id",
     signal.key || signal.job.is_null() ? signal.key : id_text(signal.job)},
    {signal.is_message ? "topic" : "signal", signal.name},
    {"message_key", signal.message_key},
    {"start", signal.start}};
  std::string text = "{";
  for (const auto& [name, field] : fields) {
    if (!field)
      continue;
    if (!is_utf8(*field))
      return refuse(errc::wrong_type,
                    "the request's \"" + name + "\" is not UTF-8; encode it");
    text += '"' + name + "\":" + request_json(*field).dump() + ',';
  }
  text += "\"value\":" + signal.json + '}';
  return parse_signal_request(text).transform(
    [&text](const auto&) { return std::move(text); });
}

} // namespace inbox
