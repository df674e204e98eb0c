#pragma once

// The JSON lines that inboxctl and a long-running program exchange.

#include <cstdint>
#include <string>
#include <string_view>
#include <variant>

#include "inbox/delivery/handler.hpp"

namespace inboxctl {

/// Identifies one run of a job in a long-running program. It starts at 1.
using call_id = std::uint64_t;

/// The line that passes a job to the program, with its newline.
/// @returns `errc::undecodable` if the job's headers cannot be read.
inbox::expected<std::string> job_line(call_id call, const inbox::delivery& job);

/// The line that asks the program to end a call early, with its newline.
std::string cancel_line(call_id call, inbox::stop_reason why);

/// The program has started and takes jobs.
struct ready_message {};

struct progress_message {
  call_id call = 0;
  std::optional<inbox::job_progress> progress; ///< nothing if it is invalid
};

struct outcome_message {
  call_id call = 0;
  inbox::handled answer;
};

using worker_message
  = std::variant<ready_message, progress_message, outcome_message>;

/// Reads one line of the program. An invalid outcome of a valid call is a
/// failure of that call only.
/// @returns `errc::handler_failed` if the line is not part of the protocol.
inbox::expected<worker_message> read_worker_line(std::string_view line);

/// The error for a line that is not part of the protocol.
inbox::failure invalid_line(std::string_view line, std::string_view problem);

} // namespace inboxctl
