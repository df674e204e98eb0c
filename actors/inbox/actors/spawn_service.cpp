#include "inbox/actors/spawn_service.hpp"

#include "inbox/actors/body.hpp"
#include "inbox/actors/service/pending_replies.hpp"
#include "inbox/actors/service/request_writer.hpp"

namespace inbox {

namespace actors {

using service_host = service_actor::extend_with<
  actors::interface<caf::result<void>(actors::tick)>>;

class service_host_state {
public:
  using interface_type = service_host;
  static inline const char* name = "inbox.service";

  explicit service_host_state(service_host::pointer self) : self_{self} {}

  /// Waits only after a `kill`; otherwise the service has stopped by now.
  ~service_host_state() {
    if (!replies_)
      return;
    handle_->reset();
    served_->drain(true);
    if (has_stopper_)
      stopper_.close(std::chrono::years{1});
    messages_->close();
    (void)served_->stop(); // The actor has its exit reason already.
    replies_->close(stopped_during_request());
  }

  service_host::behavior_type start(std::shared_ptr<service> served,
                                    service_actor_settings settings) {
    served_ = std::move(served);
    open(settings);
    return trapping_exit<service_host::behavior_type>(
      self_, [this](const caf::error& reason) { on_exit(reason); },
      local<void, drain_service>(), local<void, wake_queue>(),
      local<service_figures, take_snapshot>(), local<added_row, add_row>(),
      local<publish_result, publish_message>(),
      local<signal_reply, signal_workflow>(),
      [this](tick woken) { on_event(woken.timer); });
  }

private:
  enum event : std::uint8_t {
    results, ///< from `posted_calls`
    draining,
    handlers_ended,
    flush_timer,
    stopped
  };
  enum class phase : std::uint8_t { serving, flushing, stopping };

  service::body& parts() const { return *served_->body_; }

  std::function<void()> notifier(event what) const {
    return [handle = handle_, what] { handle->send(tick{what}); };
  }

  void open(const service_actor_settings& settings) {
    batches_through_layers_ = settings.batches_through_layers;
    handle_->reset(service_host{self_});
    writer_ = parts().queues.requests();
    messages_ = std::make_shared<request_writer>(parts().router, writer_,
                                                 parts().context.on_death);
    replies_.emplace(write_budget{.max_requests = settings.max_requests,
                                  .max_bytes = settings.max_bytes},
                     caf::actor_cast<caf::actor>(service_host{self_}));
    served_->when_draining(notifier(draining));
  }

  // -- requests ---------------------------------------------------------------

  template <class Reply, class Request>
  std::function<caf::result<Reply>(Request&)> local() {
    return [this](Request& request) -> caf::result<Reply> {
      if (request.is_remote)
        return remote_request_error();
      return on(std::move(request));
    };
  }

  caf::result<void> on(drain_service request) {
    is_at_once_ = is_at_once_ || request.at_once;
    served_->drain(request.at_once);
    return caf::unit;
  }

  caf::result<void> on(const wake_queue& request) {
    served_->wake(request.queue);
    return caf::unit;
  }

  service_figures on(take_snapshot) { return {served_->snapshot()}; }

  caf::result<added_row> on(add_row request) {
    const auto queue = find(request.queue);
    if (!queue)
      return added_row{std::unexpected(queue.error())};
    const auto bytes = content_bytes(request.row);
    return accept<added_row>(
      {.queue = order_key(&(*queue)->description, (*queue)->group()),
       .bytes = bytes},
      [this, queue = *queue, row = std::move(request.row)](auto done) mutable {
        std::vector<new_row> rows;
        rows.push_back(std::move(row));
        writer_->add(queue, std::move(rows), [done](auto ids) {
          done(ids.transform([](auto& all) { return std::move(all.front()); }));
        });
      });
  }

  caf::result<signal_reply> on(signal_workflow request) {
    const auto queue = find(request.queue);
    if (!queue)
      return signal_reply{std::unexpected(queue.error())};
    const auto bytes = content_bytes(request.signal);
    return accept<signal_reply>(
      {.queue = order_key(&(*queue)->description, (*queue)->group()),
       .bytes = bytes},
      [this, queue = *queue,
       signal = std::move(request.signal)](auto done) mutable {
        writer_->signal(queue, std::move(signal), done);
      });
  }

  caf::result<publish_result> on(publish_message request) {
    const auto& topic = request.message.name;
    pending_replies::request about{
      .queue = order_key(parts().router.table_for(topic), topic),
      .bytes = content_bytes(request.message),
      .is_direct = false};
    if (messages_->has_layers())
      return accept<publish_result>(
        std::move(about),
        [this, message = std::move(request.message)](auto done) mutable {
          messages_->publish_through_layers(std::move(message),
                                            batches_through_layers_, done);
        });
    auto staged = messages_->stage(request.message);
    about.is_direct = staged && staged->queue && !staged->record_writer;
    return accept<publish_result>(
      std::move(about), [this, staged = std::move(staged)](auto done) mutable {
        messages_->write(std::move(staged), done);
      });
  }

  template <class Reply, class Start>
  caf::result<Reply> accept(pending_replies::request about, Start begin) {
    if (phase_ != phase::serving)
      return Reply{refuse(
        errc::closed, "nothing was written, because the service is stopping")};
    return replies_->accept<Reply>(self_, std::move(about), std::move(begin));
  }

  /// A table without groups is one queue, under any number of names.
  static std::string order_key(const table* target, const std::string& group) {
    return target && !target->has(column_role::group)
             ? target->name().qualified()
             : group;
  }

  /// A copy, because a write on an abandoned connection outlives the service.
  expected<batch_writer::shared_queue> find(const std::string& queue) {
    return parts().queues.declared().find(queue).transform(
      [this](auto* declared) {
        auto& copy = queues_[declared];
        if (!copy)
          copy = std::make_shared<const subscription>(*declared);
        return copy;
      });
  }

  // -- stopping: handlers end, accepted writes end, connections close ---------

  void on_exit(const caf::error& reason) {
    exit_reason_ = reason;
    (void)on(drain_service{.at_once = true});
  }

  void on_event(std::uint64_t what) {
    if (replies_->deliver() || what == handlers_ended)
      last_progress_ = instant::clock::now();
    if (what == draining)
      return run_blocking([this] { parts().finish_handlers(); },
                          handlers_ended);
    if (what == stopped) {
      const auto why = parts().context.end->stopped_by();
      return self_->quit(why ? to_error(*why) : exit_reason_);
    }
    if (what == handlers_ended)
      phase_ = phase::flushing;
    if (phase_ == phase::flushing && !stop_when_flushed() && what != results)
      tell_after(self_, service_host{self_}, 100ms, tick{flush_timer});
  }

  bool stop_when_flushed() {
    const auto longest_stall = is_at_once_
                                 ? std::max<duration>(
                                   parts().context.settings.drain_grace, 1s)
                                 : parts().queues.writer()->statement_timeout();
    if (!replies_->empty()
        && instant::clock::now() - last_progress_ < longest_stall)
      return false;
    phase_ = phase::stopping;
    messages_->close();
    // The event reads the same error, as the exit reason.
    run_blocking([this] { (void)served_->stop(); }, stopped);
    return true;
  }

  /// Stopping waits for handlers, and calls the user's lifecycle callbacks.
  void run_blocking(std::function<void()> step, event then) {
    const auto posted = stopper_.post(
      [step = std::move(step), notify = notifier(then)] {
        step();
        notify();
      });
    has_stopper_ = posted.has_value();
    if (!posted)
      self_->quit(to_error(posted.error()));
  }

  service_host::pointer self_;
  std::shared_ptr<service> served_;
  std::shared_ptr<guarded_handle<service_host>> handle_
    = std::make_shared<guarded_handle<service_host>>();
  std::shared_ptr<const batch_writer> writer_;
  std::shared_ptr<request_writer> messages_;
  std::map<const subscription*, batch_writer::shared_queue> queues_;
  std::optional<pending_replies> replies_;
  task_thread stopper_;
  phase phase_ = phase::serving;
  instant last_progress_;
  caf::error exit_reason_;
  bool batches_through_layers_ = false;
  bool has_stopper_ = false;
  bool is_at_once_ = false;
};

} // namespace actors

expected<service_actor> spawn_service(caf::actor_system& host, service served) {
  return spawn_service(host, std::move(served), {});
}

expected<service_actor> spawn_service(caf::actor_system& host, service served,
                                      service_actor_settings settings) {
  auto shared = std::make_shared<service>(std::move(served));
  return shared->start().transform([&]() -> service_actor {
    return actors::spawn_state<actors::service_host_state, caf::detached>(
      host, shared, settings);
  });
}

} // namespace inbox
