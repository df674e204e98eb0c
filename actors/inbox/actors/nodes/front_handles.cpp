#include "inbox/actors/nodes/front_handles.hpp"

#include <caf/event_based_actor.hpp>

#include "inbox/actors/nodes/front_calls.hpp"
#include "inbox/actors/nodes/front_client.hpp"
#include "inbox/actors/runtime/caf_lifetime.hpp"
#include "inbox/actors/runtime/spawn_function.hpp"

namespace inbox::actors {

namespace {

using inbox::detail::queue_requests;
using responder = front_order::responder;
using call_adder = std::function<void(front_book::call)>;
using text_result = expected<std::string>;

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
    const auto then = [decode](const text_result& json, const call_adder&,
                               const responder& respond) {
      respond(json.and_then(decode));
    };
    return pass_on(std::move(message).and_then(check_key).map(ask_request),
                   target_.timeout, then, !query.call);
  }

  caf::response_promise put(job_rows rows, reply_kind kind) override {
    const auto count = rows ? rows->size() : 0;
    const auto then = [count, kind](const text_result& text, const call_adder&,
                                    const responder& respond) {
      respond(text.and_then(std::bind_front(to_job_ids, count))
                .map(std::bind_front(inbox::detail::enqueue_reply, kind)));
    };
    return pass_on(std::move(rows).and_then(to_put), target_.timeout, then);
  }

  caf::response_promise get(std::int64_t id, caf::timespan timeout) override {
    const auto then = [decode = decode_](const text_result& text,
                                         const call_adder&,
                                         const responder& respond) {
      respond(read_result(decode, text));
    };
    return pass_on(get_request(id, timeout), wait_limit(timeout), then);
  }

  caf::response_promise put_and_get(job_rows rows,
                                    caf::timespan timeout) override {
    const auto then = [timeout, queue = target_.queue, decode = decode_](
                        const text_result& text, const call_adder& add,
                        const responder& respond) {
      const auto ids = text.and_then(std::bind_front(to_job_ids, 1));
      if (!ids)
        return respond(tl::make_unexpected(ids.error()));
      auto request = get_request(*ids->front().view().as_integer(), timeout);
      request.queue = *queue;
      add({.request = std::move(request),
           .timeout = wait_limit(timeout),
           .done = [decode, respond](const text_result& result) {
             respond(read_result(decode, result.map_error(as_added)));
           }});
    };
    return pass_on(std::move(rows).and_then(to_put),
                   std::min(target_.timeout, wait_limit(timeout)), then);
  }

  caf::response_promise signal(job_signal sent) override {
    const auto then = [](const text_result& text, const call_adder&,
                         const responder& respond) {
      respond(caf::make_message(signal_reply{
        text.and_then(inbox::detail::decode_reply<signal_result>)}));
    };
    return pass_on(signal_request(std::move(sent)), target_.timeout, then);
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

  /// @param then runs in the client, with the result.
  template <class Then>
  caf::response_promise pass_on(expected<front_request> request,
                                duration timeout, Then then,
                                bool is_ordered = true) {
    if (!target_.queue)
      request = tl::make_unexpected(target_.queue.error());
    if (request)
      request->queue = *target_.queue;
    auto start =
      [shared = std::make_shared<expected<front_request>>(std::move(request)),
       timeout, then, is_ordered](const call_adder& add, std::string sender,
                                  const responder& respond) {
        if (!*shared)
          return then(tl::make_unexpected(shared->error()), add, respond);
        add({.request = std::move(**shared),
             .sender = is_ordered ? std::optional{std::move(sender)}
                                  : std::nullopt,
             .timeout = timeout,
             .done = [then, add, respond](const text_result& result) {
               then(result, add, respond);
             }});
      };
    auto promise = self_->make_response_promise();
    promise.delegate(target_.client, front_order{std::move(start)});
    return promise;
  }

  front_target target_;
  decoder decode_;
  caf::event_based_actor* self_ = nullptr;
};

} // namespace

caf::actor spawn_front_actors(
  front_target target,
  const std::function<caf::message_handler(inbox::detail::request_sender)>&
    handlers) {
  const auto handle = std::make_shared<front_handle>(std::move(target));
  return handle->spawn(handlers(
    [handle](auto message, auto decode, const auto& query, const auto&) {
      return handle->ask(std::move(message), decode, query);
    }));
}

caf::actor spawn_front_queue(front_target target,
                             const inbox::detail::queue_types& types) {
  const auto handle = std::make_shared<front_handle>(std::move(target),
                                                     types.decode);
  return handle->spawn(
    types.handlers(handle).or_else([handle](const signal_workflow& order) {
      return handle->signal_named(order);
    }));
}

} // namespace inbox::actors
