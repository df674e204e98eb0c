#include "program/call.hpp"

#include <condition_variable>

#include "inbox/values/in_words.hpp"

#include "octets.hpp"

namespace inboxctl {

using inbox::errc;
using inbox::expected;
using inbox::failure;
using inbox::log_level;
using inbox::stop_reason;

namespace {

/// Why it never began; empty when it did. "env" and shells begin, and say so
/// by their exit code when what they are to run is missing.
std::string why_not_started(const program& what, const run_result& ran) {
  const auto code = ran.end.exit_code;
  if (ran.not_started.empty() && code != 126 && code != 127)
    return {};
  const auto trouble = trouble_with(what.file);
  return trouble.empty() ? ran.not_started : trouble;
}

/// A stop that is sent to all processes of a service, as systemd does it, may
/// end a program before this process hears of it. Waits a moment for that.
bool is_stop_under_way(const std::stop_token& stop) {
  std::mutex mutex;
  std::unique_lock lock{mutex};
  return std::condition_variable_any{}.wait_for(
    lock, stop, std::chrono::seconds{1}, [&] { return stop.stop_requested(); });
}

} // namespace

expected<run_result> program_call::run(const program& what,
                                       const program_input& input,
                                       spawner& spawns,
                                       bool keep_output) const {
  auto started = spawns.start(what, input);
  if (!started)
    return std::unexpected{std::move(started.error())};
  auto ran = run_to_end(std::move(*started), watching(what, keep_output),
                        asked_.token());
  if (const auto why = why_not_started(what, ran); !why.empty())
    return inbox::refuse(errc::not_started,
                         "cannot start " + what.file + ": " + why);
  if (ran.why == ending::timed_out)
    return std::unexpected{timed_out(ran.end)};
  if (ran.why == ending::flooded)
    return inbox::refuse(errc::handler_failed,
                         "the program's output is larger than the limit of "
                           + size_text(what.max_output_size)
                           + "; write logs to standard error, or raise the "
                             "limit with --max-output-size");
  if (ran.why == ending::stopped)
    return std::unexpected{stopped(ran.end)};
  if (was_terminated(ran.end) && is_stop_under_way(stopping_))
    return std::unexpected{interrupted(ran.end)};
  return ran;
}

run_settings program_call::watching(const program& what,
                                    bool keep_output) const {
  run_settings how;
  if (starts_.lasts())
    how.begun = [this, &what] {
      if (trouble_with(what.file).empty())
        starts_.end(of_.name);
    };
  how.timeout = of_.settings.timeout;
  how.keep_output = keep_output;
  how.max_output_size = what.max_output_size;
  how.output_line = [this](auto line) { tell_line("stdout", line); };
  how.error_line = [this](auto line) { tell_line("stderr", line); };
  return how;
}

failure program_call::timed_out(const program_end& end) const {
  // A worker node does not know the timeout; its service enforces it.
  const auto limit = of_.settings.timeout;
  const auto length = limit == inbox::duration::zero()
                        ? std::string{}
                        : " of " + inbox::in_words(limit);
  return {errc::handler_failed,
          "the program ran longer than the queue's timeout" + length
            + " and was ended with " + to_string(end)};
}

failure program_call::stopped(const program_end& end) const {
  if (asked_.why() == stop_reason::timed_out)
    return timed_out(end);
  const bool is_cancelled = asked_.why() == stop_reason::cancelled;
  if (!is_cancelled && asked_.why() != stop_reason::lease_lost)
    return interrupted(end);
  // Whatever it answered: the row is finished, or belongs to somebody else.
  tell(log_level::info,
       (is_cancelled ? "the job was cancelled" : "the lease was lost")
         + ("; the program was ended with " + to_string(end)),
       nullptr);
  return {errc::closed, "the program was asked to stop"};
}

failure program_call::interrupted(const program_end& end) const {
  warn("the program had not finished when the service stopped; it was ended "
       "with "
       + to_string(end) + " and its job is released");
  return {errc::interrupted, "the service stopped before the program had "
                             "finished"};
}

void program_call::warn(std::string text) const {
  tell(log_level::warning, std::move(text), nullptr);
}

void program_call::tell_line(const char* stream, std::string_view line) const {
  tell(log_level::info, printable(line), stream);
}

void program_call::tell(log_level level, std::string text,
                        const char* stream) const {
  inbox::log_entry entry{level, std::move(text), {}};
  entry.fields.emplace_back("queue", of_.name);
  entry.fields.emplace_back("id", ids_);
  if (stream)
    entry.fields.emplace_back("stream", stream);
  log_(entry);
}

} // namespace inboxctl
