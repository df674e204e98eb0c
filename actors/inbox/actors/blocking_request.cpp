#include "inbox/actors/blocking_request.hpp"

#include <future>

#include "inbox/actors/body.hpp"
#include "inbox/actors/notify/ended_jobs.hpp"
#include "inbox/durable/message_scope.hpp"
#include "inbox/store/durable/actors.hpp"

namespace inbox {

namespace actors {

namespace {

/// The reply to one request, if a service of this process commits it.
class awaited_reply {
public:
  /// The arguments outlive this.
  awaited_reply(const database& source, const subscription& queue,
                const store::request_address& address)
    : listener_{queue.name, [&](const committed_replies& batch) {
                  const auto found = std::ranges::find(
                    batch.replies, address, &store::stored_reply::to);
                  if (found != batch.replies.end()
                      && batch.is_certain(*found, &source, queue)
                      && !has_arrived_.exchange(true))
                    promise_.set_value(*found);
                }} {}

  [[nodiscard]] store::request_status wait(duration timeout) const {
    store::request_status status;
    if (reply_.wait_for(timeout) == std::future_status::ready)
      status.reply.emplace(reply_.get());
    return status;
  }

private:
  std::promise<store::stored_reply> promise_;
  std::shared_future<store::stored_reply> reply_ = promise_.get_future();
  std::atomic<bool> has_arrived_{false};
  local_replies listener_; ///< Last: it uses the others.
};

/// @param request gets the key under which it has to be sent.
/// @returns no reply if it has to be sent.
request_offer::result ask_directly(const database& source,
                                   const subscription& queue,
                                   job_signal& request, duration timeout) {
  if (!may_be_direct(queue, request))
    return {};
  const auto result = std::make_shared<std::promise<request_offer::result>>();
  auto finished = result->get_future();
  const auto offer = std::make_shared<request_offer>(
    request.key.value_or(""),
    [result](auto outcome) { result->set_value(std::move(outcome)); });
  offer->add(request);
  if (!offer_locally(&source, queue, offer))
    return {};
  note_blocking_ask();
  const auto has_ended = [&finished](duration wait) {
    return finished.wait_for(wait) == std::future_status::ready;
  };
  const auto patience = std::min(timeout, direct_patience);
  if (!has_ended(patience))
    switch (offer->withdraw()) {
      case request_offer::withdrawal::unstarted: return {};
      case request_offer::withdrawal::running:
        make_late(request);
        return {.may_have_run = true};
      case request_offer::withdrawal::too_late: break;
    }
  if (!has_ended(std::clamp<duration>(timeout, 2s, max_delay) - patience))
    return {.replies = {std::unexpected(
              store::unconfirmed_turn("its commit is overdue"))}};
  return finished.get();
}

/// A reply that this process commits ends the pause, so polls can be rare.
duration pause_before_poll(const subscription& queue,
                           const inbox::detail::result_polls& polls) {
  const auto now = instant::clock::now();
  const auto left = std::chrono::ceil<duration>(polls.deadline() - now);
  const duration shortest = local_server::exists(queue.name) ? 25ms : 0ms;
  return std::max(polls.pause(now), std::min(shortest, left));
}

} // namespace

expected<std::string> blocking_request::run(service& server,
                                            const subscription& queue,
                                            job_signal request,
                                            duration timeout,
                                            const virtual_clock* clock) {
  const auto& source = server.database_pool().to;
  if (!source)
    return std::unexpected(naming(queue)(source.error()));
  const auto& queues = server.body_->queues;
  const auto begun = instant::clock::now();
  auto address = store::make_request(request);
  auto direct = ask_directly(**source, queue, request, timeout);
  if (!direct.replies.empty() && direct.replies.front())
    return std::move(*direct.replies.front()).transform_error(naming(queue));
  if (direct.may_have_run)
    address = store::make_request(request);
  const awaited_reply local{**source, queue, address};
  inbox::detail::ask_steps steps{
    .send =
      [&](const job_signal& message, duration time_left) {
        return queues.requests()->signal_and_wait(queue, message, time_left);
      },
    .read =
      [&](const inbox::detail::table_reader& reader, duration time_left) {
        return read(server, queue, reader, time_left);
      },
    .pause =
      [&](const inbox::detail::result_polls& polls) {
        if (clock)
          clock->advance(polls);
        return local.wait(clock ? 0s : pause_before_poll(queue, polls));
      }};
  if (clock)
    steps.now = clock->now;
  else
    steps.begun = begun;
  steps.may_have_run = direct.may_have_run;
  return inbox::detail::ask_and_wait(queue, request, address, timeout, steps);
}

expected<void> blocking_request::read(service& server,
                                      const subscription& queue,
                                      const inbox::detail::table_reader& reader,
                                      duration timeout) {
  const auto& source = server.database_pool().to;
  if (!source)
    return std::unexpected(naming(queue)(source.error()));
  return server.body_->queues.pool_of(queue)->run(
    [&](connection& link) {
      return reader({link, (*source)->speaks(), queue});
    },
    std::clamp<duration>(timeout, 2s, 30s));
}

bool blocking_request::serves_actors(service& server) {
  return std::ranges::any_of(server.body_->queues.declared().subscriptions(),
                             &subscription::holds_actors);
}

expected<std::optional<time_point>>
blocking_request::next_timer(service& server, time_point now) {
  const auto queues = server.body_->queues.declared().subscriptions();
  std::optional<time_point> next;
  const auto read_timer = [&](const store::executor& tables) {
    return store::read_next_timer(tables, now).transform([&next](auto due) {
      next = !next || (due && due < next) ? due : next;
    });
  };
  for (const auto& queue : queues)
    if (queue.holds_actors || queue.group() == signals_queue)
      if (auto done = read(server, queue, read_timer); !done)
        return std::unexpected(std::move(done).error());
  return next;
}

} // namespace actors

expected<void> ask_target<service>::read(service& server,
                                         const subscription& queue,
                                         const detail::table_reader& reader) {
  return actors::blocking_request::read(server, queue, reader)
    .transform_error(naming(queue));
}

expected<std::string> ask_target<service>::ask(service& server,
                                               const subscription& queue,
                                               job_signal request,
                                               duration timeout) {
  return actors::blocking_request::run(server, queue, std::move(request),
                                       timeout);
}

} // namespace inbox
