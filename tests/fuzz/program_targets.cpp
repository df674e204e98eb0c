// What handler programs write, and the masking of what is logged.

#include <nlohmann/json.hpp>

#include "inbox/values/utf8.hpp"

#include "program/batch_answer.hpp"
#include "program/worker_protocol.hpp"
#include "secrets.hpp"
#include "targets.hpp"

namespace inbox::fuzz {

namespace {

/// A reason is stored in a text column, and shown in terminals.
void require_plain_reason(const handled& answer) {
  if (answer && answer->what() == outcome::kind::ack)
    return; // its text is a result
  const std::string reason{answer ? answer->reason()
                                  : answer.error().message()};
  require(is_utf8(reason) && reason.find('\0') == std::string::npos
            && reason.find('\x1b') == std::string::npos,
          "a reason is printable text");
}

bool run_worker_line(std::string_view input) {
  const auto message = inboxctl::read_worker_line(input);
  if (!message) {
    require_plain_reason(std::unexpected(message.error()));
    return false;
  }
  if (const auto* end = std::get_if<inboxctl::outcome_message>(&*message)) {
    require_plain_reason(end->answer);
    const auto result = end->answer ? end->answer->result() : "";
    require(result.empty() || result.starts_with(detail::lost_result_mark)
              || nlohmann::json::accept(result),
            "a result is JSON");
  }
  return true;
}

bool run_program_answer(std::string_view input) {
  bool is_understood = false;
  for (const int code : {0, 65, 75}) {
    const auto answer = inboxctl::read_answer(
      {.exit_code = code, .said = std::string{input}});
    require_plain_reason(answer.means);
    is_understood = is_understood || answer.warning.empty();
  }
  return is_understood;
}

bool run_batch_answer(std::string_view input) {
  const auto answer = inboxctl::read_batch_answer(
    {.end = {.exit_code = 0, .said = ""}, .output = std::string{input}}, 2);
  require(answer.means.size() == 2, "each job has an outcome");
  require_plain_reason(answer.means.front());
  return answer.means.front().has_value();
}

/// The input surrounds each kind of secret.
bool run_masking(std::string_view input) {
  const std::string text{input};
  for (const auto* secret :
       {" postgres://ada:S3CRET@db/shop ", " password=S3CRET ",
        " nats://S3CRET@bus ", " whsec_S3CRET "})
    for (const auto mask :
         {inboxctl::without_passwords, inboxctl::without_credentials})
      require(mask(std::string{text}.append(secret).append(text)).find("S3CRET")
                  == std::string::npos
                || text.find("S3CRET") != std::string::npos,
              "no secret is shown");
  return true;
}

} // namespace

targets program_targets() {
  return {
    {.name = "worker_line",
     .run = run_worker_line,
     .seeds = {R"({"ready":true})",
               R"({"call":1,"outcome":"ack","result":{"a": [1, "\"b"]}})",
               R"({"call":2,"outcome":"snooze","delay":"30s","reason":"é"})",
               R"({"call":3,"progress":{"done":1,"total":2,"message":"m"}})"}},
    {.name = "program_answer",
     .run = run_program_answer,
     .seeds = {"retry_after 30s\n", "snooze 1h", "result {\"a\":1}\n"}},
    {.name = "batch_answer",
     .run = run_batch_answer,
     .seeds = {R"(["ack",{"retry_after":"30s"}])", R"(["drop", "retry"])"}},
    {.name = "masking",
     .run = run_masking,
     .seeds = {R"(see "http://[::1]:80/a?token='b c'" and u:p@h)"}}};
}

} // namespace inbox::fuzz
