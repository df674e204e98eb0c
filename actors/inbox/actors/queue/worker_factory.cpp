#include "inbox/actors/queue/worker_factory.hpp"

#include "inbox/actors/locks/session_threads.hpp"
#include "inbox/actors/queue/payload_loader.hpp"
#include "inbox/actors/workers/actor_workers.hpp"
#include "inbox/actors/workers/async_line.hpp"
#include "inbox/actors/workers/batch_workers.hpp"
#include "inbox/actors/workflow/message_meter.hpp"
#include "inbox/actors/workflow/workflow_workers.hpp"
#include "inbox/table/standard_table.hpp"

namespace inbox::actors {

namespace {

/// Threads that only wait for an actor or an `async_handler`, which enforces
/// the queue's timeout itself. They start as they are needed.
class forwarding_threads final : public session_threads {
public:
  using session_threads::session_threads;

  std::vector<shared_delivery> stop_older(instant /*begun*/,
                                          stop_reason /*why*/) override {
    return {};
  }

private:
  std::size_t threads_at_start() const override { return 1; }
};

} // namespace

worker_factory::worker_factory(caf::actor_system& system,
                               const queue_settings& settings,
                               shared_call_path path,
                               const failure_sink& on_death)
  : system_{system},
    settings_{settings},
    queue_{settings.statements->of().settings},
    path_{std::move(path)},
    on_death_{on_death} {
  std::visit([this](const auto& kind) { take(kind); }, settings.target);
}

void worker_factory::take(const workflow_handler& function) {
  const auto workflows = std::make_shared<const workflow_environment>(
    workflow_environment{
      .function = function,
      .database = settings_.database,
      .clock = settings_.clock,
      .with_connection = borrowing_from(settings_.connections,
                                        settings_.one_writer),
      .on_added = settings_.on_added,
      .trace = settings_.trace,
      .is_draining = settings_.is_draining,
      .stop_after = settings_.stop_after,
      .raises_priority = is_standard_table(settings_.statements->description()),
      .log = settings_.log,
      .observer = settings_.meter});
  function_ = blocking_handler(workflows);
  line_ = [this, workflows](std::shared_ptr<call_ends> ends) {
    return hire<workflow_workers>(
      workflow_workers::settings{
        .workflows = workflows,
        .path = path_,
        .threads = queue_.workers,
        .most_running = std::max(queue_.workers, queue_.prefetch)},
      std::move(ends));
  };
}

void worker_factory::take(const actor_handler& actor) {
  actor_ = std::make_shared<actor_workers>(
    actor, actor_workers::settings{.queue = settings_.statements->of().name,
                                   .timeout = queue_.timeout,
                                   .log = settings_.log,
                                   .on_death = on_death_});
  take_remote([this](std::shared_ptr<call_ends> ends) {
    return std::make_shared<async_line>(actor_, queue_.workers,
                                        std::move(ends));
  });
}

void worker_factory::take_remote(line_factory line) {
  remote_line_ = std::move(line);
  line_ = [this](std::shared_ptr<call_ends> ends) {
    auto workers = remote_line_(std::move(ends));
    workers->record_in(path_);
    // Neither an actor nor a process replies from within `start`.
    if (auto* async = dynamic_cast<async_line*>(workers.get());
        async != nullptr && (actor_ || async->has_process()))
      async->queue_ahead([&system = system_] { return system.clock().now(); });
    return workers;
  };
}

handler_call worker_factory::function(std::function<void()> on_capacity) {
  if (function_)
    return with_loaded_payloads(path_->around(*function_), settings_);
  remote_ = remote_calls::open(remote_line_, std::move(on_capacity));
  return path_->around(remote_->as_handler());
}

std::shared_ptr<worker_line>
worker_factory::make_line(std::shared_ptr<call_ends> ends) {
  if (line_ && !path_->needs_function())
    return line_(path_->before(std::move(ends), settings_.statements->of()));
  auto call = function([ends] {
    std::vector<call_end> none;
    ends->put(none, 0);
  });
  if (remote_)
    return hire<remote_threads>(std::move(call), queue_.workers,
                                std::move(ends), remote_);
  const auto* batch = std::get_if<batch_handler>(&settings_.target);
  const auto runs_alone = batch ? batch->runs_alone : nullptr;
  // Without an order by key, a single worker keeps the order of the whole
  // queue.
  if (runs_alone && (queue_.workers > 1 || queue_.ordered_by_key))
    return hire<batch_workers>(std::move(call), queue_.workers, queue_.batch,
                               std::move(ends), runs_alone);
  return hire<thread_workers>(std::move(call), queue_.workers, queue_.batch,
                              std::move(ends), runs_alone);
}

std::shared_ptr<session_threads> worker_factory::make_threads() {
  if (const auto* own = std::get_if<own_workers>(&settings_.target);
      own != nullptr && own->threads)
    return own->threads();
  auto call = function([] {});
  if (remote_ && !path_->needs_function())
    return hire<forwarding_threads>(std::move(call), queue_.workers,
                                    settings_.clock);
  return hire<session_threads>(std::move(call), queue_.workers,
                               settings_.clock);
}

} // namespace inbox::actors
