#pragma once

#include <mutex>
#include <shared_mutex>

#include <caf/actor_system.hpp>
#include <caf/actor_system_config.hpp>

#include "inbox/actors/notify/announcer.hpp"
#include "inbox/actors/outbox/body.hpp"
#include "inbox/actors/service/end.hpp"
#include "inbox/actors/service/queue_runtime.hpp"
#include "inbox/actors/service/service_table.hpp"
#include "inbox/actors/service/slot_watch.hpp"
#include "inbox/actors/service/startup.hpp"
#include "inbox/actors/sessions/session_pool.hpp"
#include "inbox/actors/sessions/shared_session.hpp"
#include "inbox/admin/slot_line.hpp"
#include "inbox/schedule/cron_expression.hpp"
#include "inbox/table/routes.hpp"

namespace inbox {

/// What a service is made of.
class service::body {
public:
  body(pool over, service_settings settings);
  ~body();

  /// One that cannot be served is kept for `start` to report.
  void declare(expected<subscription> queue, actors::handler_target target);
  expected<void> start();
  expected<void> stop();
  void drain(bool at_once);
  bool wait(std::optional<duration> at_most) {
    return end_->wait(at_most, true);
  }
  void wake(std::string_view queue) const;
  expected<void> with_session(std::function<expected<void>(connection&)> work,
                              duration at_most);
  expected<std::vector<row_id>> enqueue(std::string_view queue,
                                        std::span<const new_row> rows);
  /// @param to the rows' own table, which is to be the queue's.
  expected<std::vector<row_id>> enqueue(std::string_view queue, const table& to,
                                        const new_rows& rows);
  /// @param to a table, or who else sends the message.
  void route(std::string name, expected<table> to);
  void route(std::string name, publisher::function by);
  void layer(publish_layer around) {
    sent_through_.push_back(std::move(around));
  }
  void layer(handler_layer around) {
    handled_through_.push_back(std::move(around));
  }
  expected<void> publish(const outgoing& message) const;
  /// One that cannot be kept is kept for `start` to report.
  void schedule(std::string_view when, expected<outgoing> message,
                schedule_settings how);
  void use(std::shared_ptr<outbox::body> records);
  void at(stage when, std::function<expected<void>()> call);
  /// For any time: it sends while the service runs, and refuses otherwise.
  publisher as_publisher() const;
  /// A queue of the table that its name leads into.
  expected<subscription> routed(std::string name,
                                subscription_settings how) const;
  expected<std::uint64_t> redrive(std::string_view queue,
                                  const redrive_options& which);
  expected<bool> pause(std::string_view queue, std::string_view by);
  expected<bool> resume(std::string_view queue);
  service_snapshot snapshot() const;
  std::string asyncapi(const service_title& title) const;
  std::vector<subscription> subscriptions() const;
  std::vector<actors::service_table> tables() const;

private:
  struct gate {
    std::shared_mutex mutex;
    body* to = nullptr;
  };
  /// Where messages go: into rows of a queue, or to a function.
  struct destination {
    std::optional<subscription> queue;
    publisher::function by;
  };
  /// Null unless the service is built over a broker.
  const database* broker() const;
  struct declared {
    subscription queue;
    actors::handler_target target;
    std::shared_ptr<actors::key_limits> limits{}; ///< until it is served
  };
  struct scheduled {
    schedule_settings how;
    cron_expression when;
    outgoing message;
    std::optional<subscription> to{}; ///< from the start on
  };

  expected<void> check_routes(const outbox::body& in) const;
  void put_around(const std::shared_ptr<outbox::body>& in);
  /// Sends nothing any more once the service has stopped, since a handler that
  /// was left to itself may go on.
  publisher through_layers() const;
  /// Sends a message where its name leads.
  expected<void> send(const outgoing& message);
  /// Calls what is to be called then. @returns the first failure.
  expected<void> enter(stage now) const;
  /// The same while the service stops, which a failure does not keep it from.
  void pass(stage now) const;
  expected<void> open();
  expected<void> check_handlers() const;
  expected<std::vector<shared_statements>> build() const;
  /// @param first what has to go well before them, in the same transaction.
  expected<std::vector<row_id>>
  write(const subscription& queue, const table& to, const new_rows& rows,
        const std::function<expected<void>(connection&)>& first = {});
  expected<const subscription*> find(std::string_view queue) const;
  /// What this work on a session answers, or why there is no session.
  template <class Work>
  auto ask(Work work) {
    std::invoke_result_t<Work&, connection&> answer;
    const auto ran = with_session(
      [&](connection& on) {
        answer = work(on);
        return expected<void>{};
      },
      30s);
    if (!ran)
      answer = tl::make_unexpected(ran.error());
    return answer;
  }
  void keep_schedules();
  /// Finds where their rows go.
  expected<void> check_schedules();
  /// The queue that such a message becomes a row of.
  expected<subscription> queue_of(const outgoing& message) const;
  expected<void> watch_schedules();
  /// Adds the rows of slots that have come, unless another process has.
  /// @returns when the next one comes.
  expected<time_point> run_schedule(const scheduled& one);
  expected<void> take_slots(const scheduled& one, const slot_line& line,
                            const slot_line::last& since,
                            const std::vector<time_point>& due);
  /// Refuses a write that would wait for the handler that asks for it.
  expected<void> may_write() const;
  /// Refuses to open more connections than the pool allows (C-111).
  expected<void> check_limit() const;
  /// Finds out whether the queues' limits can be kept.
  expected<void> open_limits();
  /// How many the pool keeps for the service itself.
  std::uint32_t sessions() const;
  void open_pool();
  /// Null while it is not running. Any thread.
  actors::session_pool open_sessions() const;
  /// On a session of the pool; may build the statements anew.
  expected<void> check(std::vector<shared_statements>& statements);
  /// @param spoken what the statements were built for.
  expected<void> check_on(connection& on,
                          std::vector<shared_statements>& statements,
                          const dialect& spoken);
  void tell_notes() const;
  void spawn(const std::vector<shared_statements>& statements);
  /// From now on the queues are as their control tables say.
  void watch_controls();
  /// Changes what a queue's control table says, and does it here at once.
  using control_change
    = std::function<expected<bool>(connection&, const subscription&)>;
  expected<bool> control(std::string_view queue, const control_change& change);
  expected<void> subscribe(const std::vector<shared_statements>& queues);
  /// Starts claiming, unless a queue lacks workers.
  /// @param ready why it must not begin at all, if so.
  expected<void> begin(expected<void> ready);
  /// Which queues the announcements wake; refused where there are none.
  expected<actors::wake_list>
  announced(const std::vector<shared_statements>& statements) const;
  /// And announces from now on.
  void listen(actors::wake_list queues);
  /// Without a listener: quiet queues share the trip that looks for pauses.
  void look_out();
  /// What they have done; after the stop, what they had done until then.
  /// @pre the mutex is locked.
  std::vector<queue_snapshot> queues() const;
  void end_queues();
  void stop_listening();
  void close_pool();

  // Last to go: what the rest lives in.
  caf::actor_system_config config_;
  caf::actor_system system_;

  pool over_;
  service_settings settings_;
  std::vector<declared> declared_;
  routes<destination> routes_;
  std::vector<publish_layer> sent_through_;
  std::vector<handler_layer> handled_through_;
  std::vector<std::shared_ptr<outbox::body>> outboxes_;
  std::vector<scheduled> schedules_;
  std::unique_ptr<actors::slot_watch> slots_; ///< while there are schedules
  std::optional<publisher> sends_;            ///< from the start on
  std::vector<std::pair<stage, std::function<expected<void>()>>> at_stages_;
  std::shared_ptr<gate> gate_ = std::make_shared<gate>();
  std::optional<failure> refused_; ///< the first
  actors::session_pool pool_;
  actors::shared_session shared_; ///< over the pool, where it is of use
  std::shared_ptr<actors::pool_counters> pool_counters_;
  std::vector<std::unique_ptr<actors::queue_runtime>> running_;
  std::vector<queue_snapshot> ended_;               ///< of those that ran last
  std::shared_ptr<actors::control_watch> controls_; ///< from the start on
  std::unique_ptr<actors::listener> listener_;      ///< where the pool listens
  std::shared_ptr<actors::announcer> announcer_; ///< where the pool announces
  /// Wakes the queues of rows that handlers have added. Set by `spawn`.
  std::shared_ptr<std::function<void(const added_rows&)>> added_
    = std::make_shared<std::function<void(const added_rows&)>>();
  bool has_stopped_ = false;
  duration skew_{};
  std::vector<std::string> notes_; ///< of the tables, found at the start

  std::shared_ptr<void> subscribed_; ///< to a broker's names
  std::shared_ptr<service_end> end_ = std::make_shared<service_end>();
  /// Guards the queues and the listener against `wake` and `snapshot`.
  mutable std::mutex mutex_;
};

} // namespace inbox
