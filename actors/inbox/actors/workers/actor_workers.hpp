#pragma once

#include "inbox/actors/runtime/supervision.hpp"
#include "inbox/actors/workers/actor_caller.hpp"
#include "inbox/actors/workers/task_thread.hpp"
#include "inbox/values/log.hpp"

namespace inbox::actors {

/// Passes a queue's jobs to its handler actor, and replaces that actor if there
/// is a factory. `start` never replies on the calling thread. Thread-safe.
class actor_workers final : public async_handler,
                            public std::enable_shared_from_this<actor_workers> {
public:
  struct settings {
    std::string queue{};
    duration timeout{}; ///< of a job; zero means none
    /// How long a job waits before it returns, while there is no actor.
    duration return_delay{};
    log_sink log{};
    failure_sink on_death{}; ///< of the library's own actors
  };

  actor_workers(actor_handler handler, settings options)
    : handler_{std::move(handler)}, settings_{std::move(options)} {}

  /// @param system runs the timers.
  /// @param on_available learns whether there is an actor; must not block.
  void open(caf::actor_system& system,
            std::function<void(bool)> on_available = {});
  /// Ends a local actor that the factory made. Waits a few seconds at most for
  /// a running factory. Required after `open`; idempotent.
  void close();

  /// Why no job can run; empty while there is an actor.
  std::string problem() const;

  void start(std::vector<shared_delivery> jobs, async_reply reply) override;
  void stop(const shared_delivery& job, stop_reason why) override;

private:
  using timer = interface<caf::result<void>(tick), caf::result<void>(work)>;

  void run_factory();
  void on_made(const expected<actor_handler>& made);
  void on_change(std::uint64_t generation, const std::string& problem,
                 bool has_worked);
  // These need the mutex.
  void adopt(const actor_handler& made);
  void set_problem(const std::string& problem);
  void replace_later();
  void dismiss(const caf::actor& actor) const;
  void log(log_level level, const std::string& text) const;

  const actor_handler handler_;
  const settings settings_;
  const std::shared_ptr<actor_suspects> suspects_
    = handler_.factory ? std::make_shared<actor_suspects>() : nullptr;
  task_thread factory_thread_;
  mutable std::mutex mutex_;
  std::function<void(bool)> on_available_;
  timer timer_; ///< null unless this is open
  caf::actor actor_;
  actor_caller caller_;
  std::uint64_t generation_ = 0; ///< counts the actors
  std::uint64_t failures_ = 0;   ///< since an actor last returned an outcome
  std::string problem_ = "the handler actor has not started yet";
  bool is_replacing_ = false; ///< the factory runs, or its timer does
  bool has_logged_error_ = false;
};

} // namespace inbox::actors
