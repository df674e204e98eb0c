#include "inbox/actors/nodes/front_desk.hpp"

#include <caf/event_based_actor.hpp>

#include "inbox/actors/durable_handle.hpp"
#include "inbox/actors/nodes/front_calls.hpp"
#include "inbox/actors/nodes/wire.hpp"
#include "inbox/actors/queue_actor.hpp"
#include "inbox/actors/runtime/caf_lifetime.hpp"
#include "inbox/actors/runtime/spawn_function.hpp"
#include "inbox/actors/runtime/supervision.hpp"
#include "inbox/actors/spawn_service.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox::actors {

namespace {

expected<caf::message> as_text_message(const std::string& text) {
  return caf::make_message(text);
}

/// Takes `(ticket, front_request)`. It tells the desk when a request is stored.
caf::actor spawn_offered_actors(caf::actor_system& system,
                                const add_offer& order,
                                const caf::actor& desk) {
  const auto handlers = [&](const inbox::detail::request_sender& send) {
    return caf::message_handler{
      [send, offered = order.offered, desk = desk.address()](
        node_ticket ticket, const front_request& request) {
        const auto on_stored = [desk, ticket, number = request.number] {
          if (const auto alive = caf::actor_cast<caf::actor>(desk))
            tell_anonymously(
              alive,
              reply_batch{.ticket = ticket,
                          .replies = {{.number = number,
                                       .what = front_reply::kind::stored}}});
        };
        auto read = read_ask(request, *offered);
        if (!read)
          return send(std::unexpected(read.error()), nullptr, {}, {});
        return send(std::move(read->message), as_text_message,
                    std::move(read->query), on_stored);
      }};
  };
  return inbox::detail::spawn_handle_actor(system, *order.database,
                                           order.offered->queue, {}, handlers);
}

/// Takes `(ticket, front_request)`.
caf::actor spawn_offered_jobs(caf::actor_system& system,
                              const add_offer& order) {
  using core_type = inbox::detail::queue_requests;
  const auto handlers = [&order](const std::shared_ptr<core_type>& core) {
    return caf::message_handler{[core, queue = *order.offered->queue](
                                  node_ticket, const front_request& request) {
      if (request.call == front_call::get)
        return core->get(request.job,
                         duration{std::clamp<std::int64_t>(request.wait_us, 0,
                                                           max_delay.count())});
      if (request.call == front_call::put)
        return core->put(read_put(request, queue), core_type::reply_kind::jobs);
      auto signal = read_signal(request);
      if (!signal) // each kind of call responds with an error alike
        return core->put(std::unexpected(signal.error()), {});
      return core->signal(std::move(*signal));
    }};
  };
  return inbox::detail::spawn_queue_actor(
    system, *order.database, order.offered->queue, {},
    {.handlers = handlers,
     .decode = &inbox::detail::queue_access::decode<std::string, std::string>});
}

class front_desk {
public:
  front_desk(duration lost_after, log_sink log)
    : lost_after_{lost_after}, log_{std::move(log)} {}

  caf::behavior start(caf::event_based_actor* self) {
    self_ = self;
    return {
      [this](const front_joined& joined) { on_joined(joined); },
      [this](const add_offer& order) { on_offer(order); },
      [this](request_batch& batch) { on_requests(batch); },
      [this](const reply_batch& stored) {
        reply(stored.ticket, stored.replies.front());
      },
      [this](alive sign) { on_alive(sign.ticket); },
      [this](tick due) { due.timer == flush_timer ? flush() : on_second(); },
      ignore_errors(self)};
  }

private:
  static constexpr std::uint64_t flush_timer = 1;

  struct peer {
    std::string name;
    reply_link node;
    instant heard{};
    bool has_heartbeat = false;
    std::vector<front_reply> replies{};
  };

  struct offer {
    caf::actor handle;
    bool has_actors = false;
  };

  void on_joined(const front_joined& joined) {
    const auto name = to_printable(joined.name, 100);
    peers_[joined.ticket] = {
      .name = name, .node = joined.node, .heard = steady_now(self_)};
    log_({.level = log_level::info,
          .text = "front node " + name + " has joined",
          .fields = {}});
  }

  void on_offer(const add_offer& order) {
    const bool has_actors = order.offered->to_query != nullptr;
    const caf::actor me{self_};
    if (!handles_)
      handles_.emplace();
    const auto& added = offers_[order.offered->queue->name] = {
      .handle = has_actors ? spawn_offered_actors(handles_->get(), order, me)
                           : spawn_offered_jobs(handles_->get(), order),
      .has_actors = has_actors};
    monitor_actor(
      added.handle, "handle", [desk = me.address(), order](const failure&) {
        if (const auto alive = caf::actor_cast<caf::actor>(desk))
          tell_anonymously(alive, order); // a new one gets new connections
      });
    send_heartbeats();
  }

  /// The first sign shows that the node knows its ticket.
  void on_alive(node_ticket ticket) {
    const auto found = peers_.find(ticket);
    if (found == peers_.end())
      return;
    found->second.heard = steady_now(self_);
    if (!std::exchange(found->second.has_heartbeat, true))
      send_heartbeats();
  }

  void on_second() {
    const auto silent_since = steady_now(self_) - lost_after_;
    std::erase_if(peers_, [&](const auto& known) {
      const auto& [ticket, node] = known;
      if (node.heard >= silent_since)
        return false;
      log_({.level = log_level::info,
            .text = "front node " + node.name + " is gone",
            .fields = {}});
      tell_anonymously(node.node,
                       reply_batch{.ticket = ticket, .is_last = true});
      return true;
    });
    send_heartbeats();
  }

  void send_heartbeats() {
    reply_batch beat{.unix_us = host_now().time_since_epoch().count()};
    for (const auto& [name, offered] : offers_)
      beat.offered.push_back(name);
    for (const auto& [ticket, known] : peers_) {
      beat.ticket = ticket;
      tell_anonymously(known.node, beat);
    }
  }

  void on_requests(request_batch& batch) {
    const auto sender = peers_.find(batch.ticket);
    if (sender == peers_.end())
      return;
    sender->second.heard = steady_now(self_);
    for (auto& request : batch.requests)
      if (const auto handle = handle_for(request))
        pass_on(*handle, batch.ticket, std::move(request));
      else
        reply(batch.ticket,
              front_reply::of(request.number, std::unexpected(handle.error())));
  }

  [[nodiscard]] expected<caf::actor>
  handle_for(const front_request& request) const {
    const auto found = offers_.find(request.queue);
    const auto queue = [&request] {
      return "the queue \"" + to_printable(request.queue, 100) + "\"";
    };
    if (found == offers_.end())
      return refuse(errc::unknown_queue,
                    "the service does not offer " + queue());
    if (request.call > front_call::signal)
      return refuse(errc::declaration, "the service does not know this kind of "
                                       "request; upgrade it");
    if (found->second.has_actors != (request.call == front_call::ask))
      return refuse(
        errc::declaration,
        queue()
          + (found->second.has_actors ? " has durable actors" : " has jobs")
          + "; declare it in the front node as in the service");
    return check_size(request).transform(
      [&found] { return found->second.handle; });
  }

  void pass_on(const caf::actor& handle, node_ticket ticket,
               front_request request) {
    const auto done = [this, ticket,
                       number = request.number](expected<std::string> result) {
      reply(ticket, front_reply::of(number, std::move(result)));
    };
    const auto failed = [done](const caf::error& why) {
      done(std::unexpected(to_failure(why)));
    };
    const auto call = request.call;
    const auto send = [&] {
      return ask(self_, handle, caf::infinite, ticket, std::move(request));
    };
    if (call == front_call::put)
      send().then(
        [done](const std::vector<enqueued_job>& jobs) { done(to_text(jobs)); },
        failed);
    else if (call == front_call::signal)
      send().then(
        [done](const signal_reply& sent) {
          done(sent.result.transform([](signal_result result) {
            return nlohmann::json(result).dump();
          }));
        },
        failed);
    else
      send().then([done](std::string& text) { done(std::move(text)); }, failed);
  }

  /// The flush follows the replies that wait already.
  void reply(node_ticket ticket, front_reply next) {
    const auto found = peers_.find(ticket);
    if (found == peers_.end())
      return;
    unsent_bytes_ += next.text.size();
    found->second.replies.push_back(std::move(next));
    if (unsent_bytes_ >= full_batch_bytes)
      flush();
    else if (!std::exchange(has_flush_, true))
      tell(self_, caf::actor{self_}, tick{flush_timer});
  }

  void flush() {
    has_flush_ = false;
    unsent_bytes_ = 0;
    for (auto& [ticket, known] : peers_)
      if (!known.replies.empty())
        tell_anonymously(
          known.node, reply_batch{.ticket = ticket,
                                  .replies = std::exchange(known.replies, {})});
  }

  caf::event_based_actor* self_ = nullptr;
  duration lost_after_;
  log_sink log_;
  std::map<node_ticket, peer> peers_;
  /// A handle runs the application's queries, which must delay no heartbeat.
  std::optional<private_system> handles_;
  std::map<std::string, offer> offers_;
  std::size_t unsent_bytes_ = 0;
  bool has_flush_ = false;
};

} // namespace

caf::actor spawn_front_desk(caf::actor_system& system, duration lost_after,
                            log_sink log) {
  const auto desk = std::make_shared<front_desk>(lost_after, std::move(log));
  auto actor = spawn_function(system,
                              [raw = desk.get()](caf::event_based_actor* self) {
                                return raw->start(self);
                              });
  actor->attach_functor([desk] {}); // keeps the state until the actor ends
  return actor;
}

} // namespace inbox::actors
