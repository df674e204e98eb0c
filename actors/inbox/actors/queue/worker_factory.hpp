#pragma once

#include "inbox/actors/queue/queue_runtime.hpp"

namespace inbox::actors {

/// Makes a queue's workers. Each kind of handler is reduced to a way to call it
/// as a function, and perhaps a line that needs no thread for each call. Either
/// passes through the queue's `call_path`.
class worker_factory {
public:
  /// @param settings outlive this.
  worker_factory(caf::actor_system& system, const queue_settings& settings,
                 shared_call_path path, const failure_sink& on_death);

  /// Workers that report the end of each call.
  std::shared_ptr<worker_line> make_line(std::shared_ptr<call_ends> ends);

  /// Workers that keep their connections from the claim to the commit.
  std::shared_ptr<session_threads> make_threads();

  /// The calls that threads make to another actor or process; null if there are
  /// none. The queue closes them.
  const std::shared_ptr<remote_calls>& remote() const { return remote_; }

  /// Null unless the handler is an actor. The queue opens and closes them.
  const std::shared_ptr<actor_workers>& actor() const { return actor_; }

private:
  void take(const handler& function) { function_ = function; }
  void take(const batch_handler& function) { function_ = function; }
  void take(const workflow_handler& function);
  void take(const actor_handler& actor);
  void take(const own_workers& workers) { take_remote(workers.line); }
  void take_remote(line_factory line);

  handler_call function(std::function<void()> on_capacity);

  caf::actor_system& system_;
  const queue_settings& settings_;
  const subscription_settings& queue_;
  shared_call_path path_;
  failure_sink on_death_;
  std::optional<handler_call> function_; ///< empty if `remote_line_` is set
  line_factory line_;                    ///< within `path_`; may be empty
  line_factory remote_line_;             ///< outside of `path_`
  std::shared_ptr<remote_calls> remote_;
  std::shared_ptr<actor_workers> actor_;
};

} // namespace inbox::actors
