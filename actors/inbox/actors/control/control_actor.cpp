#include "inbox/actors/control/control_actor.hpp"

#include <algorithm>

#include "inbox/store/pause.hpp"

namespace inbox::actors {

namespace {

class control_state {
public:
  using interface_type = control_actor;
  static inline const char* name = "inbox.control";

  explicit control_state(control_actor::pointer self) : self_{self} {}

  control_actor::behavior_type start(control_settings settings,
                                     std::shared_ptr<control_tables> tables) {
    settings_ = std::move(settings);
    tables_ = std::move(tables);
    is_paused_.resize(settings_.queues.size(), settings_.starts_paused);
    cancelled_.resize(settings_.queues.size());
    return {
      [this](const read_controls& request) { on_request(request); },
      [this](const controls_read& result) { on_read(result.orders); },
      [this](tick) { on_poll(); },
    };
  }

private:
  using replies = std::vector<reply<void>>;

  void on_request(const read_controls& request) {
    if (request.done)
      waiting_.push_back(*request.done);
    read();
  }

  void on_poll() {
    is_armed_ = false;
    read();
  }

  void read() {
    if (std::exchange(is_reading_, true))
      return;
    answered_by_read_ = std::exchange(waiting_, {});
    request_read(loan_purpose::spare);
  }

  void request_read(loan_purpose purpose) {
    auto job = [me = control_actor{self_},
                tables = tables_](connection* database, const failure* why) {
      tell_anonymously(me, database ? controls_read{tables->read(*database)}
                                    : controls_read{std::unexpected(*why)});
    };
    tell(self_, settings_.pool,
         do_job{.job = std::move(job), .purpose = purpose});
  }

  void on_read(const expected<std::vector<queue_orders>>& orders) {
    if (!orders && orders.error().code() == errc::closed)
      return;
    // A busy pool may never have a spare connection, and a pause is urgent.
    if (!orders)
      return request_read(loan_purpose::settle);
    const auto receipt = deliver_when_dropped(std::move(answered_by_read_));
    for (const auto& of_queue : *orders)
      forward(of_queue, receipt);
    is_reading_ = false;
    if (!waiting_.empty())
      read();
    else
      arm_poll();
  }

  static std::shared_ptr<void> deliver_when_dropped(replies all) {
    return {nullptr, [all = std::move(all)](void*) {
              for (const auto& each : all)
                each.deliver({});
            }};
  }

  void forward(const queue_orders& orders,
               const std::shared_ptr<void>& receipt) {
    const auto& queue = settings_.queues[orders.queue];
    forward_cancels(orders);
    const bool paused = orders.paused_since.has_value();
    if (is_paused_[orders.queue] == paused)
      return;
    is_paused_[orders.queue] = paused;
    log_pause(queue.statements->of().name, orders.paused_since);
    for (const auto& claimer : queue.claimers)
      tell(self_, claimer, set_paused{.paused = paused, .receipt = receipt});
  }

  /// A process may die as soon as its handler is asked to stop. Where that
  /// frees the job before the other processes have polled, they would start it
  /// again. So there the handler is asked one poll later.
  void forward_cancels(const queue_orders& orders) {
    const auto& queue = settings_.queues[orders.queue];
    queue.cancelled->update(orders.cancelled,
                            std::chrono::steady_clock::now() + cancel_lasts);
    const auto earlier = std::exchange(cancelled_[orders.queue],
                                       orders.cancelled);
    for (const auto& id : orders.cancelled)
      if (outlasts_a_poll(queue.statements->of())
          || std::ranges::count(earlier, id) > 0)
        tell(self_, queue.jobs, row_cancelled{id});
  }

  /// Whether a dead process keeps its jobs until every other one has polled. A
  /// lease is extended when half of it is left.
  bool outlasts_a_poll(const subscription& queue) const {
    return settings_.interval == duration::zero()
           || (queue.description.kind() == form::lease
               && queue.lease() / 2 > 2 * settings_.interval);
  }

  void log_pause(const std::string& queue,
                 const std::optional<std::string>& since) const {
    if (since)
      settings_.log(
        {.level = log_level::warning,
         .text = "the queue is paused: no jobs are claimed until it is resumed",
         .fields = {{"queue", queue}, {"since", *since}}});
    else
      settings_.log({.level = log_level::info,
                     .text = "the queue is resumed",
                     .fields = {{"queue", queue}}});
  }

  void arm_poll() {
    if (settings_.interval > duration::zero() && !tables_->empty()
        && !std::exchange(is_armed_, true))
      tell_after(self_, control_actor{self_}, settings_.interval, tick{});
  }

  control_actor::pointer self_;
  control_settings settings_;
  std::shared_ptr<control_tables> tables_;
  std::vector<bool> is_paused_;                     ///< by queue
  std::vector<std::vector<std::string>> cancelled_; ///< by queue, as last read
  replies answered_by_read_;
  replies waiting_; ///< for the read after the current one
  bool is_reading_ = false;
  bool is_armed_ = false;
};

} // namespace

control_actor spawn_control(caf::actor_system& system,
                            control_settings settings) {
  std::vector<shared_statements> queues;
  for (const auto& queue : settings.queues) {
    queues.push_back(queue.statements);
    if (settings.starts_paused)
      for (const auto& claimer : queue.claimers)
        tell_anonymously(claimer, set_paused{.paused = true});
  }
  const auto tables = std::make_shared<control_tables>(settings.database,
                                                       queues, settings.log);
  return spawn_state<control_state>(system, std::move(settings), tables);
}

} // namespace inbox::actors
