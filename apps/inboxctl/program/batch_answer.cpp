#include "program/batch_answer.hpp"

#include <nlohmann/json.hpp>

#include "inbox/values/detail/json_depth.hpp"

namespace inboxctl {

using inbox::errc;
using inbox::expected;
using inbox::handled;
using inbox::outcome;

namespace {

expected<outcome> refuse_outcome(const nlohmann::json& seen) {
  return inbox::refuse(
    errc::handler_failed,
    seen.dump(-1, ' ', true, nlohmann::json::error_handler_t::replace)
      + " is not one of \"ack\", \"retry\", \"drop\", "
        "{\"retry_after\":\"30s\"} and {\"snooze\":\"30s\"}");
}

expected<outcome> read_outcome(const nlohmann::json& seen) {
  if (seen == "ack")
    return inbox::ack();
  if (seen == "retry")
    return inbox::retry();
  if (seen == "drop")
    return inbox::drop();
  if (!seen.is_object() || seen.size() != 1 || !seen.front().is_string())
    return refuse_outcome(seen);
  const auto later = read_delayed(seen.begin().key(),
                                  seen.front().get<std::string>());
  return later ? *later : refuse_outcome(seen);
}

expected<std::vector<handled>> read_outcomes(const std::string& output,
                                             std::size_t rows) {
  if (inbox::detail::is_json_too_deep(output))
    return inbox::refuse(errc::handler_failed,
                         inbox::detail::too_deep_message("it"));
  const auto array = nlohmann::json::parse(output, nullptr, false);
  if (!array.is_array())
    return inbox::refuse(errc::handler_failed, "it is not a JSON array");
  if (array.size() != rows)
    return inbox::refuse(errc::handler_failed,
                         "it has " + std::to_string(array.size())
                           + " outcomes for " + std::to_string(rows) + " jobs");
  std::vector<handled> all;
  for (const auto& seen : array) {
    auto one = read_outcome(seen);
    if (!one)
      return std::unexpected{std::move(one.error())};
    all.emplace_back(*one);
  }
  return all;
}

} // namespace

batch_answer read_batch_answer(const run_result& ran, std::size_t rows) {
  const auto all = [rows](const handled& one) {
    return std::vector<handled>(rows, one);
  };
  if (ran.end.exit_code != 0) {
    auto one = read_answer(ran.end);
    return {all(one.means), std::move(one.warning)};
  }
  if (ran.output.find_first_not_of(" \t\r\n") == std::string::npos)
    return {all(inbox::ack()), {}};
  auto each = read_outcomes(ran.output, rows);
  if (each)
    return {std::move(*each), {}};
  return {all(inbox::refuse(errc::handler_failed,
                            "cannot read the program's output for its batch: "
                              + each.error().message())),
          {}};
}

} // namespace inboxctl
