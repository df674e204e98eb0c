#include "inbox/actors/client/client_actor.hpp"

#include <caf/event_based_actor.hpp>

#include "inbox/actors/caf_error.hpp"
#include "inbox/actors/runtime/caf_lifetime.hpp"
#include "inbox/actors/runtime/spawn_function.hpp"

namespace inbox::actors {

std::pair<std::shared_ptr<client_actor>, client_actor::shared_queue>
client_actor::for_queue(const pool& source, expected<subscription> queue) {
  if (!queue)
    return {std::make_shared<client_actor>(
              pool{.to = std::unexpected(queue.error())}),
            nullptr};
  const auto shard = source.to
                       ? (*source.to)->shard_of(queue->description.name())
                       : "";
  return {std::make_shared<client_actor>(source, shard),
          std::make_shared<const subscription>(std::move(*queue))};
}

caf::actor client_actor::spawn(caf::actor_system& host,
                               caf::message_handler handlers, bool has_thread) {
  const auto start = [this, handlers = std::move(handlers)](
                       caf::event_based_actor* self) -> caf::behavior {
    self_ = self;
    // The replies leave before a monitor hears of the end and stops the host.
    const auto on_exit = [this](const caf::error& reason) {
      if (const auto call = std::exchange(before_exit_, nullptr))
        call();
      fail_requests();
      self_->quit(reason);
    };
    // A sender that did not expect a reply returns an error for it.
    return handlers.or_else(trapping_exit<caf::message_handler>(
      self, on_exit, [this](tick) { calls_->run(); }, ignore_errors(self)));
  };
  if (client_)
    death_listener_ = (*client_)->deaths().listen([this](const failure& why) {
      calls_->post([this, why] { self_->quit(to_error(why)); });
    });
  // A published actor is never unreachable, so the host must not wait for it.
  const auto sentinel = shutdown_sentinel(host);
  auto actor = has_thread ? spawn_function<caf::detached>(host, start)
               : sentinel ? spawn_function<caf::hidden>(host, start)
                          : spawn_function(host, start);
  actor->attach_functor(
    [state = shared_from_this(), &host] { state->on_end(host); });
  if (sentinel && !has_thread)
    end_with(sentinel, actor);
  return actor;
}

void client_actor::end_with(const caf::strong_actor_ptr& sentinel,
                            const caf::actor& actor) {
  address_ = actor.address();
  sentinel->get()->attach_functor([weak = weak_from_this()] {
    if (const auto state = weak.lock()) {
      state->calls_->close(); // the scheduler is about to stop
      stop_actor(caf::actor_cast<caf::actor>(state->address_));
    }
  });
}

caf::response_promise
client_actor::accept(const std::function<void(request)>& start) {
  if (requests_.empty())
    calls_->send_to(caf::actor{self_});
  auto promise = self_->make_response_promise();
  start(requests_.insert(requests_.end(), {.promise = promise}));
  return promise;
}

void client_actor::reply(request pending, expected<caf::message> response) {
  if (response)
    pending->promise.deliver(std::move(*response));
  else
    pending->promise.deliver(to_error(response.error()));
  requests_.erase(pending);
  if (requests_.empty())
    calls_->send_to(nullptr);
}

void client_actor::write(shared_queue queue, std::vector<new_row> rows,
                         batch_writer::ids_callback done,
                         std::optional<duration> timeout) {
  if (!client_)
    return done(std::unexpected(client_.error()));
  (*client_)->writer().add(std::move(queue), std::move(rows),
                           posting(std::move(done)), timeout);
}

void client_actor::wait(request pending, shared_queue queue,
                        result_wait wanted) {
  if (!client_)
    return wanted.done(std::unexpected(client_.error()));
  pending->job = wanted.id;
  wanted.owner = this;
  wanted.done = posting(std::move(wanted.done));
  (*client_)->results().add(std::move(queue), std::move(wanted));
}

void client_actor::send(request pending, shared_queue queue, job_signal message,
                        batch_writer::signal_callback done, duration timeout) {
  if (!client_)
    return done(std::unexpected(client_.error()));
  pending->is_message = true;
  (*client_)->writer().signal(std::move(queue), std::move(message),
                              posting(std::move(done)), timeout);
}

void client_actor::read_state(request pending, shared_queue queue,
                              std::string unique_key,
                              result_watcher::state_callback done) {
  if (!client_)
    return done(std::unexpected(client_.error()));
  pending->is_message = true;
  (*client_)->results().read_state(std::move(queue), std::move(unique_key),
                                   posting(std::move(done)));
}

void client_actor::wait(shared_queue queue, reply_wait wanted) {
  wanted.owner = this;
  wanted.done = posting(std::move(wanted.done));
  (*client_)->results().add(std::move(queue), std::move(wanted));
}

void client_actor::call_at(instant due, std::function<void()> call) {
  (*client_)->results().call_at(
    due, [calls = calls_, call = std::move(call)] { calls->post(call); });
}

void client_actor::fail_requests() {
  const failure unknown{
    errc::outcome_unknown,
    "the actor ended during the write, so the job may exist"};
  const failure unanswered{
    errc::outcome_unknown,
    "the handle ended before the reply came; the request may still run"};
  calls_->close();
  for (auto& [promise, job, is_message] : std::exchange(requests_, {}))
    promise.deliver(to_error(
      job          ? failure{errc::closed,
                    "the actor ended before job " + job->view().to_display()
                      + " had a result; the job stays in its queue"}
      : is_message ? unanswered
                   : unknown));
}

void client_actor::on_end(caf::actor_system& host) {
  fail_requests();
  if (!client_)
    return;
  (*client_)->results().forget(this);
  death_listener_.reset();
  // Releasing the last reference blocks until the connections have closed. CAF
  // copies the function, so the reference is kept in one shared place.
  const auto last = std::make_shared<std::shared_ptr<database_client>>(
    std::move(*client_));
  spawn_function<caf::detached>(host, [last] { last->reset(); });
}

} // namespace inbox::actors
