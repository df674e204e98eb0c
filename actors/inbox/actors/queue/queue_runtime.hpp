#pragma once

#include <variant>

#include "inbox/actors/actor_handler.hpp"
#include "inbox/actors/control/control_actor.hpp"
#include "inbox/actors/notify/listener.hpp"
#include "inbox/actors/notify/lookout.hpp"
#include "inbox/actors/queue/claimer.hpp"
#include "inbox/actors/queue/supervisor.hpp"
#include "inbox/actors/service.hpp"
#include "inbox/actors/sessions/shared_session.hpp"
#include "inbox/actors/workers/call_path.hpp"
#include "inbox/actors/workers/handler_pool.hpp"
#include "inbox/actors/workers/remote_call.hpp"

namespace inbox::actors {

class actor_workers;
class connection_pool;
class message_meter;
class session_threads;
class worker_factory;

/// Workers that somebody else makes: a simulation, whose time is its own.
struct own_workers {
  line_factory line;
  /// For rows that keep their sessions; without it, threads call the line.
  std::function<std::shared_ptr<session_threads>()> threads;
  /// See `remote_workers::nodes`.
  std::function<std::vector<std::string>(std::string_view)> nodes{};
};

/// What runs a queue's handler.
using handler_target = std::variant<handler, batch_handler, actor_handler,
                                    own_workers, workflow_handler>;

/// The database that the handler has a `client` of; empty when it has none.
std::string_view asked_by(const handler_target& target);

struct queue_settings {
  shared_database database;
  shared_statements statements;
  handler_target target;
  clock_source clock;
  log_sink log;
  duration grace = 3s;
  bool one_writer = false;
  duration second_look{}; ///< of its claimer
  std::function<void(std::optional<failure>)> on_end;
  std::function<void()> on_stop;
  failure_sink on_death;                 ///< of one of its actors; may be empty
  std::optional<publisher> publishes;    ///< what handlers send
  std::vector<handler_layer> layers;     ///< around the handler
  std::vector<handler_wrapper> wrappers; ///< inside the layers
  std::shared_ptr<key_limits> limits;    ///< null where there are none
  tracer trace;                          ///< may be empty
  shared_session shared; ///< null where the database has no use for it
  std::function<void(const added_rows&)> on_added;
  std::shared_ptr<const connection_pool> connections; ///< for workflows
  std::function<bool()>
    is_draining; ///< whether the service stops; may be empty
  /// See `workflow_environment`. The queue sets it.
  std::function<void(duration, std::stop_source)> stop_after;
  std::shared_ptr<message_meter> meter; ///< The queue sets it, for actors.
};

/// The actors of one subscription and their way in and out. Owned by the
/// service, on the service's thread; `wake` and `snapshot` from any thread.
class queue_runtime {
public:
  /// Spawns the actors and the workers.
  queue_runtime(caf::actor_system& sys, queue_settings settings,
                session_pool pool);
  ~queue_runtime();
  queue_runtime(const queue_runtime&) = delete;
  queue_runtime& operator=(const queue_runtime&) = delete;

  /// Why the queue cannot be served as it was asked for.
  std::optional<failure> trouble() const { return parts_.workers->trouble(); }
  /// Starts claiming.
  void begin();

  void wake() const;
  /// Its rows have ended: waits for what handlers left to be done after them.
  void finish_after() const { after_->close(); }
  /// For a listener, which may keep it for as long as it likes.
  waker notified() const;
  /// For a lookout, as long; nothing where only a claim can tell of rows.
  std::optional<polled_queue> polled() const;
  controlled_queue controlled() const;
  const std::vector<caf::actor>& actors() const noexcept { return actors_; }
  std::weak_ptr<workers> handlers() const { return parts_.workers; }
  /// Null unless requests may skip the mailboxes of its actors.
  const std::shared_ptr<request_line>& requests() const noexcept {
    return requests_;
  }
  const shared_statements& statements() const noexcept { return statements_; }

  const supervisor& supervised_by() const noexcept { return supervisor_; }
  const subscription& of() const noexcept { return statements_->of(); }
  queue_snapshot snapshot() const;
  /// Whether its last claim failed, or it has no handler actor. Any thread.
  bool is_failing() const;

private:
  /// Monitors an actor, which ends with the queue.
  template <class Actor>
  Actor adopt(Actor actor, const char* name);
  claimer_settings claiming(const queue_settings& settings,
                            const session_pool& pool, std::uint32_t most,
                            std::uint32_t allowed) const;
  void serve_by_lease(caf::actor_system& sys, const queue_settings& settings,
                      const session_pool& pool, worker_factory& workers);
  void serve_by_sessions(caf::actor_system& sys, const queue_settings& settings,
                         const session_pool& pool, worker_factory& workers);

  shared_statements statements_;
  std::shared_ptr<queue_counters> counters_;
  std::shared_ptr<queue_watch> watch_;
  std::shared_ptr<std::atomic<bool>> is_failing_
    = std::make_shared<std::atomic<bool>>(false);
  std::shared_ptr<handler_pool> clients_; ///< where handlers take any
  std::shared_ptr<after_calls> after_;
  std::shared_ptr<cancelled_calls> cancelled_;
  std::shared_ptr<key_limits> limits_;
  std::shared_ptr<request_line> requests_;
  std::shared_ptr<message_meter> meter_; ///< null unless it has actors
  std::shared_ptr<remote_calls>
    remote_; ///< where threads call an actor or node
  std::shared_ptr<actor_workers> actor_; ///< where the handler is an actor
  failure_sink on_death_;
  std::vector<pausable> claimers_;
  supervisor supervisor_;
  actors::begin parts_;            ///< what the supervisor begins with
  std::vector<caf::actor> actors_; ///< ended with the queue
};

} // namespace inbox::actors
