#include "program/worker_protocol.hpp"

#include <algorithm>
#include <format>

#include "inbox/values/detail/json_depth.hpp"
#include "inbox/values/text/plain_text.hpp"
#include "inbox/values/utf8.hpp"

#include "json_text.hpp"
#include "program/answer.hpp"
#include "program/input.hpp"
#include "program/json_members.hpp"
#include "secrets.hpp"

namespace inboxctl {

namespace {

using worker_json = nlohmann::json;

constexpr std::size_t max_reason_size = 1000;
constexpr std::size_t max_sample_size = 200;

std::string optional_member(const char* name, const inbox::value_view& value) {
  return value.is_null()
           ? std::string{}
           : std::format("\"{}\":{},", name, json_string(id_text(value)));
}

std::string_view cancel_word(inbox::stop_reason why) {
  switch (why) {
    case inbox::stop_reason::timed_out: return "timeout";
    case inbox::stop_reason::draining: return "shutdown";
    case inbox::stop_reason::lease_lost: return "lease_lost";
    default: return "cancelled";
  }
}

/// The member's value; discarded if it is missing or has a flaw.
worker_json parsed_member(const json_members& object, const char* name) {
  const auto found = object.find(name);
  const bool is_readable = found != object.end()
                           && !inbox::detail::is_json_too_deep(found->second);
  return worker_json::parse(is_readable ? found->second : "", nullptr, false);
}

/// A string member; any other value counts as it is written, and null as empty.
std::string text_member(const json_members& object, const char* name) {
  const auto parsed = parsed_member(object, name);
  if (parsed.is_string())
    return parsed.get<std::string>();
  return parsed.is_null() || !object.contains(name)
           ? ""
           : std::string{object.at(name)};
}

std::string safe_text(std::string text, std::size_t max_size) {
  return inbox::to_printable(without_passwords(std::move(text)), max_size);
}

/// The result keeps its members' order and its numbers' digits.
inbox::outcome read_call_result(const json_members& line) {
  const auto result = line.find("result");
  if (result == line.end() || result->second == "null")
    return inbox::ack();
  if (inbox::detail::is_json_too_deep(result->second))
    return inbox::ack_without_result(inbox::detail::too_deep_message("it"));
  return worker_json::accept(result->second)
           ? inbox::ack_with(compact_json(result->second))
           : inbox::ack_without_result(
             "it is not JSON; look for NaN, Infinity, a huge number, or half a "
             "surrogate pair");
}

inbox::handled read_call_outcome(const json_members& line,
                                 std::string_view text) {
  const auto word = text_member(line, "outcome");
  if (word == "ack")
    return read_call_result(line);
  auto reason = safe_text(text_member(line, "reason"), max_reason_size);
  if (word == "retry")
    return inbox::retry(std::move(reason));
  if (word == "drop")
    return inbox::drop(std::move(reason));
  if (word == "fail")
    return inbox::refuse(inbox::errc::handler_failed,
                         reason.empty() ? "the program reported a failure"
                                        : reason);
  if (auto later = read_delayed(word, text_member(line, "delay"), reason))
    return std::move(*later);
  return inbox::refuse(
    inbox::errc::handler_failed,
    "invalid outcome in "
      + safe_text(std::string{text.substr(0, max_reason_size)}, max_sample_size)
      + "; use ack, fail, retry or drop, or retry_after or snooze with a delay "
        "such as \"30s\"");
}

std::optional<inbox::job_progress> read_call_progress(std::string_view text) {
  auto members = split_json_object(text);
  if (!members)
    return std::nullopt;
  auto& from = *members;
  from.insert({{"done", "0"}, {"total", "0"}});
  const auto done = parsed_member(from, "done");
  const auto total = parsed_member(from, "total");
  if (!done.is_number_unsigned() || !total.is_number_unsigned())
    return std::nullopt;
  return inbox::job_progress{.done = done.get<std::uint64_t>(),
                             .total = total.get<std::uint64_t>(),
                             .message = text_member(from, "message")};
}

} // namespace

inbox::expected<std::string> job_line(call_id call,
                                      const inbox::delivery& job) {
  return describe_item(job).transform([&](std::string item) {
    // JSON columns are copied as they are, with their line breaks.
    std::ranges::replace(item, '\n', ' ');
    std::ranges::replace(item, '\r', ' ');
    const auto& lock = job.lock_key();
    return escape_line_ends(std::format(
      "{{\"call\":{},\"queue\":{},{}{}{}{}\n", call, json_string(job.of().name),
      optional_member("group", job.group()),
      optional_member("key", job.partition_key()),
      lock ? "\"lock\":" + json_string(*lock) + "," : "",
      std::string_view{item}.substr(1)));
  });
}

std::string cancel_line(call_id call, inbox::stop_reason why) {
  return std::format("{{\"call\":{},\"cancel\":\"{}\"}}\n", call,
                     cancel_word(why));
}

inbox::failure invalid_line(std::string_view line, std::string_view problem) {
  return {inbox::errc::handler_failed,
          std::format("the program wrote an invalid line ({}): {}", problem,
                      safe_text(std::string{line.substr(0, max_reason_size)},
                                max_sample_size))};
}

inbox::expected<worker_message> read_worker_line(std::string_view line) {
  const auto refuse = [line](std::string_view problem) {
    return std::unexpected{invalid_line(line, problem)};
  };
  const auto object = split_json_object(inbox::without_bom(line));
  if (!object && !inbox::check_text_line(line, 1))
    return refuse("it is not UTF-8 text; set the program's output to UTF-8");
  if (!object)
    return refuse("it is not a JSON object; write logs to standard error");
  if (!object->contains("call") && text_member(*object, "ready") == "true")
    return ready_message{};
  const auto call = parsed_member(*object, "call");
  if (!call.is_number_unsigned())
    return refuse("it needs the job's \"call\" number");
  const auto id = call.get<call_id>();
  if (object->contains("outcome") || !object->contains("progress"))
    return outcome_message{.call = id,
                           .answer = read_call_outcome(*object, line)};
  return progress_message{
    .call = id, .progress = read_call_progress(object->at("progress"))};
}

} // namespace inboxctl
