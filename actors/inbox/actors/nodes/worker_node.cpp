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
    how.log = log.wrap(std::move(how.log));
    if (how.name.empty())
      how.name = actors::own_node_name();
    how.slots = std::max(how.slots, 1U);
    how.drain_timeout = std::min(how.drain_timeout, max_delay);
    how.lost_after = std::min(how.lost_after, max_delay);
    if (how.publishes)
      how.publishes = traced(*how.publishes);
    work = std::make_shared<actors::node_work>(std::move(how));
  }

  ~body() { stop(); }

  void join(std::span<const actors::service_address> services) {
    const std::lock_guard lock{mutex_};
    for (const auto& at : services)
      seats_.push_back(
        std::make_unique<actors::service_seat>(system->get(), at, joining()));
  }

  void drain() {
    const std::lock_guard lock{mutex_};
    for (const auto& s : seats_)
      s->leave();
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
    for (const auto& workers : std::exchange(handler_actors, {}))
      workers->close();
    log.flush();
  }

  actors::seat_settings joining() const {
    const auto& how = work->settings;
    actors::seat_settings seat{.link = {.name = how.name,
                                        .slots = how.slots,
                                        .secret = how.access.secret,
                                        .lost_after = how.lost_after,
                                        .log = how.log},
                               .tls = how.access.tls,
                               .work = work};
    for (const auto& [queue, by] : work->handlers)
      seat.link.queues.push_back(queue);
    for (const auto& [queue, by] : work->async_handlers)
      seat.link.queues.push_back(queue);
    return seat;
  }

  void check_unique(const std::string& queue) {
    if (!refused
        && (work->handlers.contains(queue)
            || work->async_handlers.contains(queue)))
      refused = failure{errc::already_subscribed,
                        "the queue has two handlers; remove one"}
                  .in_subscription(queue);
  }

  actors::log_queue log;
  std::shared_ptr<actors::node_work> work;
  std::optional<failure> refused;               ///< the first
  std::optional<actors::private_system> system; ///< from the start on
  std::vector<std::shared_ptr<actors::actor_workers>> handler_actors;

private:
  std::mutex mutex_; ///< `drain` runs on any thread
  std::vector<std::unique_ptr<actors::service_seat>> seats_;
  std::condition_variable changed_;
  bool draining_ = false;
};

worker_node::worker_node(worker_node_settings settings)
  : body_{std::make_unique<body>(std::move(settings))} {}

worker_node::worker_node(worker_node&&) noexcept = default;
worker_node& worker_node::operator=(worker_node&&) noexcept = default;

worker_node::~worker_node() = default;

worker_node& worker_node::serve(std::string queue, handler with) {
  const auto& needs = with.needs();
  if (!body_->refused && !(needs.writes_in.empty() && needs.asks.empty()))
    body_->refused
      = failure{errc::declaration,
                "the handler needs a database connection, and a "
                "worker node has none; run it in the service, or open "
                "a connection in the node"}
          .in_subscription(queue);
  body_->check_unique(queue);
  body_->work->handlers.emplace(
    std::move(queue), traced(std::move(with), body_->work->settings.trace));
  return *this;
}

worker_node& worker_node::serve_async(std::string queue,
                                      std::shared_ptr<async_handler> with) {
  body_->check_unique(queue);
  body_->work->async_handlers.emplace(std::move(queue), std::move(with));
  return *this;
}

worker_node& worker_node::serve_actor(std::string queue,
                                      const actor_handler& target) {
  // A service of an earlier release sends a returned job again at once.
  body_->handler_actors.push_back(std::make_shared<actors::actor_workers>(
    target,
    actors::actor_workers::settings{
      .queue = queue,
      .return_delay = 1s,
      .log = body_->work->settings.log,
      .on_death = [log = body_->work->settings.log](const failure& why) {
        log({log_level::error, why.to_string(), {}});
      }}));
  return serve_async(std::move(queue), body_->handler_actors.back());
}

worker_node& worker_node::serve_actor(std::string queue,
                                      const caf::actor& target) {
  return serve_actor(std::move(queue), actor_handler{target});
}

std::string worker_node::name_of(const expected<subscription>& queue) {
  if (!queue && !body_->refused)
    body_->refused = queue.error();
  return queue ? queue->name : std::string{};
}

expected<void> worker_node::start() {
  if (body_->refused)
    return std::unexpected(*body_->refused);
  const auto& how = body_->work->settings;
  if (!how.services.empty() && body_->work->handlers.empty()
      && body_->work->async_handlers.empty())
    return refuse(errc::invalid_setting, "the node serves no queue");
  const auto all = actors::check_services(how.services, how.access);
  if (!all)
    return std::unexpected(all.error());
  if (!body_->system) {
    actors::make_node_messages_known();
    body_->system.emplace();
    for (const auto& workers : body_->handler_actors)
      workers->open(body_->system->get());
  }
  body_->join(*all);
  return {};
}

expected<void> worker_node::run() {
  const actors::signal_watch signals{[this](int) { body_->drain(); }};
  if (auto started = start(); !started)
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
