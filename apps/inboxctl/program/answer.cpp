#include "program/answer.hpp"

#include <csignal>
#include <cstring>

#include <sysexits.h>

#include "inbox/values/utf8.hpp"

namespace inboxctl {

namespace {

program_answer read_retry(const program_end& end) {
  if (end.said.empty())
    return {inbox::retry(end.complaint), {}};
  std::string_view said{end.said};
  if (said.ends_with('\n'))
    said.remove_suffix(1);
  const auto space = said.find(' ');
  if (space != said.npos)
    if (auto later = read_delayed(said.substr(0, space), said.substr(space + 1),
                                  end.complaint))
      return {std::move(*later), {}};
  const auto said_sample = end.said.substr(0, 4096);
  return {inbox::retry(end.complaint),
          "expected a line like \"retry_after 30s\" or \"snooze 30s\" on file "
          "descriptor 3, but got \""
            + inbox::value_view::text(said_sample).to_display()
            + "\"; the job is retried at once"};
}

program_answer read_success(const program_end& end) {
  constexpr std::string_view prefix = "result ";
  std::string_view result{end.said};
  if (!result.starts_with(prefix))
    return {inbox::ack(), {}};
  result.remove_prefix(prefix.size());
  if (result.ends_with('\n'))
    result.remove_suffix(1);
  return {inbox::ack_with(std::string{result}), {}};
}

/// "exit code 3: no such mailbox".
std::string reason(const program_end& end) {
  return to_string(end) + (end.complaint.empty() ? "" : ": " + end.complaint);
}

} // namespace

std::optional<inbox::outcome> read_delayed(std::string_view word,
                                           std::string_view delay,
                                           std::string reason) {
  const auto read = inbox::parse_duration(delay);
  if (read && word == "retry_after")
    return inbox::retry_after(*read, std::move(reason));
  if (read && word == "snooze")
    return inbox::snooze(*read, std::move(reason));
  return std::nullopt;
}

program_answer read_answer(const program_end& end) {
  if (end.exit_code == 0)
    return read_success(end);
  if (end.exit_code == EX_TEMPFAIL)
    return read_retry(end);
  if (end.exit_code == EX_DATAERR)
    return {inbox::drop(end.complaint), {}};
  return {inbox::refuse(inbox::errc::handler_failed, reason(end)), {}};
}

std::string to_string(const program_end& end) {
  if (end.exit_code)
    return "exit code " + std::to_string(*end.exit_code);
  const char* name = sigdescr_np(end.signal);
  return "signal " + std::to_string(end.signal) + " ("
         + (name ? name : "unknown") + ")";
}

bool was_terminated(const program_end& end) {
  return end.signal == SIGTERM || end.exit_code == 128 + SIGTERM;
}

} // namespace inboxctl
