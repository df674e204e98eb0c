#pragma once

#include <memory>
#include <optional>
#include <string>

#include "inbox/values/log.hpp"

#include "program/job_dispatch.hpp"
#include "program/worker_process.hpp"

namespace inboxctl {

/// What a long-running program is started with.
struct long_running_settings {
  program executable;
  std::string queue;
  std::uint32_t concurrency = 1; ///< jobs in flight at most
  std::shared_ptr<spawner> spawns;
  inbox::log_sink log;
};

/// Keeps one process of a long-running program alive, and carries out what
/// `job_dispatch` decides. Used by one thread.
class worker_supervisor {
public:
  explicit worker_supervisor(long_running_settings settings)
    : settings_{std::move(settings)}, jobs_{settings_.concurrency} {}
  /// Asks the process to exit, and waits for it.
  ~worker_supervisor();
  worker_supervisor(const worker_supervisor&) = delete;
  worker_supervisor& operator=(const worker_supervisor&) = delete;

  job_dispatch& jobs() { return jobs_; }
  /// Whether a process has reported that it is ready.
  [[nodiscard]] bool is_ready() const noexcept { return is_ready_; }

  /// Blocks until there is something to do, or `wakeup` is readable.
  /// @returns whether `wakeup` is readable.
  bool wait(const descriptor& wakeup);

  /// Does what is due, without waiting for the program.
  /// @param is_stopping this process shuts down, so no program is started.
  void advance(bool is_stopping);

private:
  void launch(inbox::instant now);
  void exchange_lines(inbox::instant now);
  inbox::expected<void> read_lines();
  inbox::expected<void> on_line(std::string_view line);
  std::optional<process_loss> check_deadlines(inbox::instant now);
  void end_process(std::optional<process_loss> killed_for);
  void on_failed_start(const std::string& reason);
  /// @returns the delay until the restart.
  std::chrono::milliseconds schedule_restart();
  void log(inbox::log_level level, std::string text) const;

  long_running_settings settings_;
  job_dispatch jobs_;
  std::unique_ptr<worker_process> process_;
  bool is_ready_ = false;
  bool has_exited_ = false;
  bool has_bad_progress_ = false; ///< it was logged
  bool has_answers_ = false;      ///< the last read brought some
  /// With a process: when it has to be ready, or to exit after it closed a
  /// pipe. Without one: when the next one starts.
  inbox::instant deadline_;
  std::uint32_t restarts_ = 0; ///< since the program last answered a job
  std::string start_error_;    ///< the last one, which is not logged again
};

} // namespace inboxctl
