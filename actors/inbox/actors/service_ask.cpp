#include "inbox/actors/service_ask.hpp"

#include "inbox/actors/body.hpp"

namespace inbox {

namespace actors {

service_ask::service_ask(service& server, const subscription& queue,
                         job_signal request, duration timeout)
  : blocking_ask{queue, std::move(request), timeout},
    queues_(server.body_->queues),
    database_{server.database_pool().to.value_or(nullptr)},
    listener_{queue.name, std::bind_front(&service_ask::on_replies, this)} {}

expected<signal_result> service_ask::send() {
  const auto writer = queues_.writer();
  const auto work = [&](connection& link) {
    return writer->signal_on(link, queue_, request_, timeout_);
  };
  return queues_.declared()
    .source()
    .to.and_then([&](const auto&) { return writer->may_write(); })
    .and_then([&] { return queues_.pool_of(queue_)->run(work); });
}

expected<void> service_ask::read(const table_reader& reader) {
  return queues_.pool_of(queue_)->run([&](connection& link) {
    return reader({link, database_->speaks(), queue_});
  });
}

store::request_status
service_ask::pause(const inbox::detail::result_polls& polls) {
  const auto left = std::chrono::ceil<duration>(polls.deadline() - now());
  const duration shortest = local_server::exists(queue_.name) ? 25ms : 0ms;
  return local_reply(std::max(polls.pause(now()), std::min(shortest, left)));
}

store::request_status service_ask::local_reply(duration timeout) {
  std::unique_lock lock{mutex_};
  replied_.wait_for(lock, timeout, [this] { return status_.has_ended(); });
  return status_;
}

void service_ask::on_replies(const committed_replies& batch) {
  const auto reply = std::ranges::find(batch.replies, address_,
                                       &store::stored_reply::to);
  if (reply == batch.replies.end()
      || !batch.is_certain(*reply, database_.get(), queue_))
    return;
  const std::lock_guard lock{mutex_};
  status_.reply.emplace(reply->json);
  replied_.notify_one();
}

} // namespace actors

expected<std::string> ask_target<service>::ask(service& server,
                                               const subscription& queue,
                                               job_signal request,
                                               duration timeout) {
  return actors::service_ask{server, queue, std::move(request), timeout}.run();
}

} // namespace inbox
