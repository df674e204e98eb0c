#include "program/worker_protocol.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "inbox/values/detail/json_depth.hpp"
#include "inbox/values/utf8.hpp"

#include "json_text.hpp"
#include "program/answer.hpp"
#include "program/input.hpp"
#include "secrets.hpp"

namespace inboxctl {

namespace {

/// Sorted members keep the parsing of a large result fast.
using worker_json = nlohmann::json;

constexpr std::size_t max_reason_size = 1000;
constexpr std::size_t max_sample_size = 200;

std::string optional_member(const char* name, const inbox::value_view& value) {
  return value.is_null()
           ? std::string{}
           : fmt::format("\"{}\":{},", name, json_string(id_text(value)));
}

std::string_view cancel_word(inbox::stop_reason why) {
  switch (why) {
    case inbox::stop_reason::timed_out: return "timeout";
    case inbox::stop_reason::draining: return "shutdown";
    case inbox::stop_reason::lease_lost: return "lease_lost";
    default: return "cancelled";
  }
}

/// A string member; other values count as their JSON text, and null as empty.
std::string text_member(const worker_json& object, const char* name) {
  const auto found = object.find(name);
  if (found == object.end() || found->is_null())
    return {};
  return found->is_string() ? found->get<std::string>() : found->dump();
}

std::string safe_text(std::string text, std::size_t max_size) {
  return inbox::to_printable(without_passwords(std::move(text)), max_size);
}

inbox::handled read_call_outcome(const worker_json& line) {
  const auto word = text_member(line, "outcome");
  if (word == "ack") {
    const auto result = line.find("result");
    const bool has_result = result != line.end() && !result->is_null();
    return has_result ? inbox::ack_with(result->dump()) : inbox::ack();
  }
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
    "invalid outcome in " + safe_text(line.dump(), max_sample_size)
      + "; use ack, fail, retry or drop, or retry_after or snooze with a delay "
        "such as \"30s\"");
}

std::optional<inbox::job_progress> read_call_progress(const worker_json& from) {
  if (!from.is_object())
    return std::nullopt;
  const auto done = from.value("done", worker_json(0U));
  const auto total = from.value("total", worker_json(0U));
  if (!done.is_number_unsigned() || !total.is_number_unsigned())
    return std::nullopt;
  return inbox::job_progress{.done = done.get<std::uint64_t>(),
                             .total = total.get<std::uint64_t>(),
                             .message = text_member(from, "message")};
}

} // namespace

inbox::expected<std::string> job_line(call_id call,
                                      const inbox::delivery& job) {
  return describe_item(job).map([&](std::string item) {
    // JSON columns are copied as they are, with their line breaks.
    std::ranges::replace(item, '\n', ' ');
    std::ranges::replace(item, '\r', ' ');
    const auto& lock = job.lock_key();
    return fmt::format("{{\"call\":{},\"queue\":{},{}{}{}{}\n", call,
                       json_string(job.of().name),
                       optional_member("group", job.group()),
                       optional_member("key", job.partition_key()),
                       lock ? "\"lock\":" + json_string(*lock) + "," : "",
                       std::string_view{item}.substr(1));
  });
}

std::string cancel_line(call_id call, inbox::stop_reason why) {
  return fmt::format("{{\"call\":{},\"cancel\":\"{}\"}}\n", call,
                     cancel_word(why));
}

inbox::failure invalid_line(std::string_view line, std::string_view problem) {
  return {inbox::errc::handler_failed,
          fmt::format("the program wrote an invalid line ({}): {}", problem,
                      safe_text(std::string{line.substr(0, max_reason_size)},
                                max_sample_size))};
}

inbox::expected<worker_message> read_worker_line(std::string_view line) {
  const auto refuse = [line](std::string_view problem) {
    return tl::unexpected{invalid_line(line, problem)};
  };
  if (inbox::detail::is_json_too_deep(line))
    return refuse(inbox::detail::too_deep_message("it"));
  const auto object = worker_json::parse(line, nullptr, false);
  if (!object.is_object())
    return refuse("it is not a JSON object; write logs to standard error");
  const auto call = object.find("call");
  if (call == object.end() && object.value("ready", worker_json{}) == true)
    return ready_message{};
  if (call == object.end() || !call->is_number_unsigned())
    return refuse("it needs the job's \"call\" number");
  const auto id = call->get<call_id>();
  if (object.contains("outcome") || !object.contains("progress"))
    return outcome_message{.call = id, .answer = read_call_outcome(object)};
  if (auto progress = read_call_progress(object["progress"]))
    return progress_message{.call = id, .progress = std::move(*progress)};
  return refuse("progress must be an object whose done and total are whole "
                "numbers, 0 or more");
}

} // namespace inboxctl
