#pragma once

#include <array>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include <poll.h>

#include "inbox/values/time.hpp"

#include "program/answer.hpp"
#include "program/lines.hpp"
#include "program/spawner.hpp"

namespace inboxctl {

/// One process of a long-running program, with its pipes. Used by one thread.
class worker_process {
public:
  using line_sink = std::function<void(std::string_view)>;

  /// @param log_line receives each line of standard error.
  /// @returns `errc::not_started`.
  static inbox::expected<std::unique_ptr<worker_process>>
  start(const program& what, const std::string& queue, spawner& spawns,
        line_sink log_line);

  worker_process(running_program started, descriptor input, line_sink log_line);
  worker_process(const worker_process&) = delete;
  worker_process& operator=(const worker_process&) = delete;

  /// What to poll for. The first entry is ready once the process has exited.
  std::array<pollfd, 4> poll_entries() const;

  /// Writes as much as the pipe takes, and keeps the rest for the next call.
  void write(std::string_view text);

  /// Logs standard error, and returns the complete lines that have arrived on
  /// standard output. Does not block.
  std::string read();

  /// The size of the line that has not ended yet.
  std::size_t partial_size() const { return partial_.size(); }

  /// Whether it has closed its standard input or output.
  bool has_closed_pipe() const {
    return !input_.is_open() || !program_.output.is_open();
  }

  /// Closes its input and waits for its exit: for `grace`, and as long again
  /// after SIGTERM.
  void ask_to_exit(inbox::duration grace);

  /// Kills what is left of its process group, and collects it. Call it once.
  program_end finish();

  /// Why the program could not be executed; known after `finish`.
  const std::string& start_error() const { return start_error_; }

private:
  bool wait_for_exit(inbox::duration limit);

  running_program program_;
  descriptor input_;
  line_cutter errors_;
  std::string unwritten_;
  std::size_t written_ = 0; ///< bytes at the start of `unwritten_`
  std::string partial_;
  std::string last_error_;
  std::string start_error_;
};

/// Milliseconds from now until `deadline`, as `poll` takes them.
int poll_timeout(inbox::instant deadline);

} // namespace inboxctl
