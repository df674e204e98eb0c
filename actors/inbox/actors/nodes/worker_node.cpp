#include "inbox/actors/worker_node.hpp"

#include <condition_variable>

#include "inbox/actors/nodes/service_seat.hpp"
#include "inbox/actors/runtime/supervision.hpp"
#include "inbox/actors/service/signal_watch.hpp"
#include "inbox/actors/workers/actor_workers.hpp"
#include "inbox/actors/workers/log_queue.hpp"

namespace inbox {

class worker_node::body {
public:
  explicit body(worker_node_settings how) {
    how.log = log_.wrap(std::move(how.log));
    if (how.name.empty())
      how.name = actors::own_node_name();
    how.slots = std::max(how.slots, 1U);
    if (how.publishes)
      how.publishes = traced(*how.publishes);
    work_ = std::make_shared<actors::node_work>(std::move(how));
  }

  ~body() { stop(); }

  void declare(std::string queue, handler with) {
    const auto& needs = with.needs();
    if (!refused_ && !(needs.writes_in.empty() && needs.asks.empty()))
      refused_ = failure{errc::declaration,
                         "the handler needs a database connection, and a "
                         "worker node has none; run it in the service, or open "
                         "a connection in the node"}
                   .in_subscription(queue);
    check_unique(queue);
    work_->handlers.emplace(std::move(queue),
                            traced(std::move(with), work_->settings.trace));
  }

  void declare(std::string queue, std::shared_ptr<async_handler> with) {
    check_unique(queue);
    work_->async_handlers.emplace(std::move(queue), std::move(with));
  }

  void declare(const std::string& queue, const actor_handler& target) {
    // A service of an earlier release sends a returned job again at once.
    actors_.push_back(std::make_shared<actors::actor_workers>(
      target, actors::actor_workers::settings{
                .queue = queue,
                .return_delay = 1s,
                .log = work_->settings.log,
                .on_death = [log = work_->settings.log](const failure& why) {
                  log({log_level::error, why.to_string(), {}});
                }}));
    declare(queue, actors_.back());
  }

  std::string name_of(const expected<subscription>& queue) {
    if (!queue && !refused_)
      refused_ = queue.error();
    return queue ? queue->name : std::string{};
  }

  expected<void> start() {
    if (refused_)
      return tl::make_unexpected(*refused_);
    const auto& how = work_->settings;
    if (!how.services.empty() && work_->handlers.empty()
        && work_->async_handlers.empty())
      return refuse(errc::invalid_setting, "the node serves no queue");
    const auto all = actors::check_services(how.services, how.access);
    if (!all)
      return tl::make_unexpected(all.error());
    if (!system_) {
      actors::make_node_messages_known();
      system_.emplace();
      for (const auto& workers : actors_)
        workers->open(system_->get());
    }
    for (const auto& at : *all)
      seats_.push_back(
        std::make_unique<actors::service_seat>(system_->get(), at, joining()));
    return {};
  }

  void drain() {
    for (const auto& s : seats_)
      s->leave();
    const std::lock_guard lock{mutex_};
    draining_ = true;
    changed_.notify_all();
  }

  void wait() {
    std::unique_lock lock{mutex_};
    changed_.wait(lock, [this] { return draining_; });
  }

  void stop() {
    drain();
    for (const auto& s : seats_)
      s->join();
    for (const auto& workers : std::exchange(actors_, {}))
      workers->close();
    log_.flush();
  }

private:
  actors::seat_settings joining() const {
    const auto& how = work_->settings;
    actors::seat_settings seat{.link = {.name = how.name,
                                        .slots = how.slots,
                                        .secret = how.access.secret,
                                        .lost_after = how.lost_after,
                                        .log = how.log},
                               .tls = how.access.tls,
                               .work = work_};
    for (const auto& [queue, by] : work_->handlers)
      seat.link.queues.push_back(queue);
    for (const auto& [queue, by] : work_->async_handlers)
      seat.link.queues.push_back(queue);
    return seat;
  }

  void check_unique(const std::string& queue) {
    if (!refused_
        && (work_->handlers.contains(queue)
            || work_->async_handlers.contains(queue)))
      refused_ = failure{errc::already_subscribed,
                         "the queue has two handlers; remove one"}
                   .in_subscription(queue);
  }

  actors::log_queue log_;
  std::shared_ptr<actors::node_work> work_;
  std::optional<failure> refused_;               ///< the first
  std::optional<actors::private_system> system_; ///< from the start on
  std::vector<std::unique_ptr<actors::service_seat>> seats_;
  std::vector<std::shared_ptr<actors::actor_workers>> actors_;
  std::mutex mutex_;
  std::condition_variable changed_;
  bool draining_ = false;
};

worker_node::worker_node(worker_node_settings settings)
  : body_{std::make_unique<body>(std::move(settings))} {}

worker_node::worker_node(worker_node&&) noexcept = default;
worker_node& worker_node::operator=(worker_node&&) noexcept = default;

worker_node::~worker_node() = default;

worker_node& worker_node::serve(std::string queue, handler with) {
  body_->declare(std::move(queue), std::move(with));
  return *this;
}

worker_node& worker_node::serve_async(std::string queue,
                                      std::shared_ptr<async_handler> with) {
  body_->declare(std::move(queue), std::move(with));
  return *this;
}

worker_node& worker_node::serve_actor(std::string queue,
                                      const actor_handler& target) {
  body_->declare(queue, target);
  return *this;
}

worker_node& worker_node::serve_actor(std::string queue,
                                      const caf::actor& target) {
  return serve_actor(std::move(queue), actor_handler{target});
}

std::string worker_node::name_of(const expected<subscription>& queue) {
  return body_->name_of(queue);
}

expected<void> worker_node::start() {
  return body_->start();
}

expected<void> worker_node::run() {
  const actors::signal_watch signals{[this](int) { body_->drain(); }};
  if (auto started = body_->start(); !started)
    return started;
  body_->wait();
  body_->stop();
  return {};
}

void worker_node::drain() {
  body_->drain();
}

void worker_node::stop() {
  body_->stop();
}

} // namespace inbox
