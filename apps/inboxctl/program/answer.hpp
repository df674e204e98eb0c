#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "inbox/delivery/handler.hpp"

namespace inboxctl {

/// The most that is read of file descriptor 3, in bytes: more than the longest
/// result with its word and its newline.
inline constexpr std::size_t max_answer_size = (std::size_t{1} << 20U) + 8;

/// How a program ended and what it had to say.
struct program_end {
  std::optional<int> exit_code; ///< Nothing when a signal ended it.
  int signal = 0;
  std::string said; ///< The beginning of file descriptor 3; the rest is odd.
  /// The last line of its standard error, printable; or empty.
  std::string complaint{};
};

/// What an answer means, and what is odd about it.
struct program_answer {
  inbox::handled means;
  std::string warning; ///< Empty when nothing is odd.
};

/// Exit 0 is an ack, 75 a retry, 65 a drop; any other end is a failure. With
/// 75, a line "retry_after 30s" makes the retry a delayed one, and "snooze 30s"
/// one that spends no attempt. With 0, "result TEXT" gives the job a result.
program_answer read_answer(const program_end& end);

/// The outcome for one of those two words and its delay; nothing when they do
/// not read.
std::optional<inbox::outcome> read_delayed(std::string_view word,
                                           std::string_view delay,
                                           std::string reason = {});

/// How it ended, in words: "exit code 3", "signal 9 (Killed)".
std::string to_string(const program_end& end);

/// True when a SIGTERM ended it, or what a shell ran for it.
bool was_terminated(const program_end& end);

} // namespace inboxctl
