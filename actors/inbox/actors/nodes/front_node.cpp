#include "inbox/actors/front_node.hpp"

#include <caf/event_based_actor.hpp>

#include "inbox/actors/nodes/front_calls.hpp"
#include "inbox/actors/nodes/front_client.hpp"
#include "inbox/actors/nodes/service_seat.hpp"
#include "inbox/actors/runtime/caf_lifetime.hpp"
#include "inbox/actors/runtime/spawn_function.hpp"
#include "inbox/actors/runtime/supervision.hpp"
#include "inbox/actors/workers/log_queue.hpp"
#include "inbox/statements/requests/request_key.hpp"

namespace inbox {

namespace actors {

namespace {

using inbox::detail::queue_requests;
using text_result = expected<std::string>;

/// What a handle of a front node is for.
struct front_target {
  caf::actor client; ///< see `spawn_front_client`
  expected<std::string> queue;
  duration timeout{};
};

/// Its calls take over the request that the handle's actor is handling.
class front_handle final : public queue_requests {
public:
  using decoder = decltype(inbox::detail::queue_types::decode);

  explicit front_handle(front_target target, decoder decode = nullptr)
    : target_{std::move(target)}, decode_{decode} {}

  caf::actor spawn(caf::message_handler handlers) {
    return spawn_function<caf::hidden>(
      target_.client.home_system(),
      [this, handlers](caf::event_based_actor* self) -> caf::behavior {
        self_ = self;
        return handlers.or_else(ignore_errors(self));
      });
  }

  caf::response_promise ask(expected<job_signal> message,
                            inbox::detail::reply_decoder decode,
                            const inbox::detail::actor_query& query) {
    return pass_on(
      {.request = std::move(message).and_then(check_key).transform(ask_request),
       .timeout = target_.timeout,
       .is_ordered = !query.call,
       .decode = [decode](const text_result& json) {
         return json.and_then(decode);
       }});
  }

  caf::response_promise put(job_rows rows, reply_kind kind) override {
    const auto count = rows ? rows->size() : 0;
    const auto decode = [count, kind](const text_result& text) {
      return text.and_then(std::bind_front(to_job_ids, count))
        .transform(std::bind_front(inbox::detail::enqueue_reply, kind));
    };
    return pass_on({.request = std::move(rows).and_then(to_put),
                    .timeout = target_.timeout,
                    .decode = decode});
  }

  caf::response_promise get(std::int64_t id, caf::timespan timeout) override {
    return pass_on({.request = get_request(id, timeout),
                    .timeout = wait_limit(timeout),
                    .decode = std::bind_front(read_result, decode_)});
  }

  caf::response_promise put_and_get(job_rows rows,
                                    caf::timespan timeout) override {
    const auto next = [timeout, queue = target_.queue, decode = decode_](
                        const text_result& text) -> front_order {
      const auto ids = text.and_then(std::bind_front(to_job_ids, 1));
      if (!ids)
        return {.request = std::unexpected(ids.error()),
                .decode = std::bind_front(read_result, decode)};
      auto request = get_request(*ids->front().view().as_integer(), timeout);
      request.queue = *queue;
      return {.request = std::move(request),
              .timeout = wait_limit(timeout),
              .is_ordered = false,
              .decode = [decode](const text_result& result) {
                return read_result(decode, result.transform_error(as_added));
              }};
    };
    return pass_on({.request = std::move(rows).and_then(to_put),
                    .timeout = std::min(target_.timeout, wait_limit(timeout)),
                    .next = next});
  }

  caf::response_promise signal(job_signal sent) override {
    const auto decode = [](const text_result& text) {
      return caf::make_message(signal_reply{
        text.and_then(inbox::detail::decode_reply<signal_result>)});
    };
    return pass_on({.request = signal_request(std::move(sent)),
                    .timeout = target_.timeout,
                    .decode = decode});
  }

  caf::response_promise signal_named(const signal_workflow& order) {
    if (order.queue.empty() || order.queue == target_.queue)
      return signal(order.signal);
    auto promise = self_->make_response_promise();
    promise.deliver(signal_reply{refuse(
      errc::unknown_queue, "this handle is not for the queue \"" + order.queue
                             + "\"; use that queue's handle")});
    return promise;
  }

private:
  /// On the wire, an empty key is none.
  template <class Keyed>
  static expected<Keyed> unless_empty(Keyed keyed,
                                      const std::optional<std::string>& key) {
    if (key == "")
      return refuse(errc::invalid_setting, "a request key cannot be empty");
    return keyed;
  }

  static expected<job_signal> check_key(job_signal message) {
    const auto key = message.message_key;
    return unless_empty(std::move(message), key);
  }

  static expected<front_request> to_put(std::vector<new_row> rows) {
    if (rows.empty())
      return front_request{.call = front_call::put};
    const auto key = rows.front().request_key;
    return unless_empty(put_request(std::move(rows)), key);
  }

  /// A wait of any length gets the time to read a result that exists.
  static duration wait_limit(caf::timespan timeout) {
    return std::clamp<duration>(std::chrono::ceil<duration>(timeout), 2s,
                                queue_actor_settings{}.max_timeout);
  }

  static front_request get_request(std::int64_t id, caf::timespan timeout) {
    return {.call = front_call::get,
            .job = id,
            .wait_us = std::chrono::ceil<duration>(timeout).count()};
  }

  static expected<caf::message> read_result(decoder decode,
                                            const text_result& text) {
    return text.and_then([decode](const std::string& result) {
      return decode(
        {.state = result_state::done,
         .result = result.empty() ? std::nullopt : std::optional{result}});
    });
  }

  /// No error of the wait may suggest that the job was not added.
  static failure as_added(failure why) {
    if (why.fate() != request_fate::not_sent)
      return why;
    return std::move(why).with_fate(request_fate::may_have_run);
  }

  caf::response_promise pass_on(front_order order) {
    if (!target_.queue)
      order.request = std::unexpected(target_.queue.error());
    if (order.request)
      order.request->queue = *target_.queue;
    auto promise = self_->make_response_promise();
    promise.delegate(target_.client, std::move(order));
    return promise;
  }

  front_target target_;
  decoder decode_;
  caf::event_based_actor* self_ = nullptr;
};

} // namespace

} // namespace actors

class front_node::body {
public:
  body(caf::actor_system& host, const front_node_settings& settings,
       const std::vector<actors::service_address>& addresses)
    : timeout_{settings.timeout},
      client_{actors::spawn_front_client(host, settings, system_)} {
    const actors::link_settings link{.name = actors::own_node_name(),
                                     .slots = 0,
                                     .secret = settings.access.secret,
                                     .lost_after = settings.lost_after,
                                     .log = log_.wrap(settings.log)};
    for (std::size_t server = 0; server < addresses.size(); ++server) {
      const auto report = [client = client_, server](const auto& seat,
                                                     auto batch) {
        actors::tell_anonymously(
          client, actors::front_news{
                    .server = server, .seat = seat, .batch = std::move(batch)});
      };
      seats_.push_back(std::make_unique<actors::service_seat>(
        system_->get(), addresses[server],
        actors::seat_settings{
          .link = link, .tls = settings.access.tls, .on_news = report}));
    }
  }

  ~body() {
    actors::stop_actor(client_);
    for (const auto& seat : seats_)
      seat->leave();
  }
  body(const body&) = delete;
  body& operator=(const body&) = delete;

  [[nodiscard]] actors::front_target
  target(const expected<subscription>& queue) const {
    return {
      .client = client_,
      .queue = queue.transform([](const auto& valid) { return valid.name; }),
      .timeout = timeout_};
  }

private:
  duration timeout_;
  actors::log_queue log_;
  std::shared_ptr<actors::private_system> system_
    = std::make_shared<actors::private_system>();
  caf::actor client_;
  std::vector<std::unique_ptr<actors::service_seat>> seats_;
};

expected<front_node> front_node::open(caf::actor_system& host,
                                      front_node_settings settings) {
  if (settings.timeout <= duration::zero()
      || settings.timeout > longest_node_timeout)
    return refuse(errc::invalid_setting,
                  "a front node's timeout must be positive, and at most "
                    + to_string(longest_node_timeout));
  if (settings.lost_after < 2s || settings.lost_after > max_delay)
    return refuse(errc::invalid_setting,
                  "a front node's lost_after must be at least 2s, because a "
                  "service sends one heartbeat a second");
  return actors::check_services(settings.services, settings.access)
    .transform([&](const auto& addresses) {
      actors::make_node_messages_known();
      return front_node{std::make_shared<body>(host, settings, addresses)};
    });
}

/// The actor behind a `durable_handle`. It encodes requests for the client.
caf::actor front_node::spawn_actor_handle(
  const expected<subscription>& queue,
  const std::function<caf::message_handler(detail::request_sender)>& handlers)
  const {
  const auto core = std::make_shared<actors::front_handle>(
    body_->target(queue));
  return core->spawn(
    handlers([core](auto message, auto decode, const auto& query, const auto&) {
      return core->ask(std::move(message), decode, query);
    }));
}

/// The actor behind a `front_queue`. It encodes jobs, waits and signals.
caf::actor
front_node::spawn_queue_handle(const expected<subscription>& queue,
                               const detail::queue_types& types) const {
  const auto core = std::make_shared<actors::front_handle>(body_->target(queue),
                                                           types.decode);
  return core->spawn(
    types.handlers(core).or_else([core](const signal_workflow& order) {
      return core->signal_named(order);
    }));
}

} // namespace inbox
