// The functions of `service` that concern workflows.

#include "inbox/actors/service/body.hpp"
#include "inbox/workflow/signal_sender.hpp"
#include "inbox/workflow/step_store.hpp"

namespace inbox {

service& service::serve(expected<subscription> queue,
                        workflow_handler function) {
  if (const auto obstacle = queue ? find_workflow_obstacle(queue->description)
                                  : std::nullopt)
    queue = tl::make_unexpected(
      failure{errc::missing_role, *obstacle}
        .in_subscription(queue->name)
        .on_table(queue->description.name().qualified()));
  body_->queues.declared().add(std::move(queue), std::move(function));
  return *this;
}

expected<signal_result> service::signal(std::string_view queue,
                                        const job_signal& signal) {
  const auto& queues = body_->queues;
  const auto writer = queues.writer();
  const auto served = queues.declared().find(queue);
  if (!served)
    return tl::make_unexpected(served.error());
  const auto send = [&](connection& database) {
    auto result = commit_signal(database, writer->sql(), **served, signal,
                                writer->now());
    if (result == signal_result::delivered)
      writer->announce(database, **served, {(*served)->group()});
    return result;
  };
  auto sent = writer->may_write().and_then(
    [&] { return queues.pool().run(send); });
  if (sent == signal_result::delivered)
    queues.wake(queue);
  return sent;
}

} // namespace inbox
