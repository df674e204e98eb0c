#pragma once

#include "inbox/actors/caf_error.hpp"
#include "inbox/actors/message.hpp"
#include "inbox/actors/service.hpp"
#include "inbox/durable.hpp"

namespace inbox {

/// The bounds of one `durable_handle`.
struct handle_settings {
  /// Open requests. Further ones get `errc::overloaded`, and are not sent.
  std::size_t max_requests = 100'000;
  /// How long the handle polls for a reply. CAF does not pass a request's own
  /// timeout to the receiver.
  duration timeout = 5min;
  /// If this process serves the actors: how long a request waits for a direct
  /// reply before the handle polls for it.
  duration poll_after = 250ms;
};

namespace detail {

using reply_decoder = expected<caf::message> (*)(const std::string& json);
/// Takes over the request that the handle is handling. The function, if there
/// is one, is called when the request has been stored in a mailbox.
using request_sender = std::function<caf::response_promise(
  expected<job_signal>, reply_decoder, actor_query, std::function<void()>)>;

caf::actor spawn_handle_actor(
  caf::actor_system& host, const pool& database, expected<subscription> queue,
  const handle_settings& settings,
  const std::function<caf::message_handler(request_sender)>& handlers);

template <class Durable>
struct handle_types;

template <class State, class... Messages>
struct handle_types<durable<State, Messages...>> {
  using actor_type = durable<State, Messages...>;
  template <class Message>
  using reply = typename actor_type::template reply_type<Message>;
  using handle = actors::interface<
    caf::result<reply<Messages>>(std::string, Messages)...,
    caf::result<reply<Messages>>(std::string, Messages, std::string)...>;

  template <class Message>
  static expected<caf::message> decode(const std::string& json) {
    if constexpr (std::is_void_v<reply<Message>>)
      return caf::message{};
    else
      return decode_reply<reply<Message>>(json).transform(
        [](reply<Message> read) { return caf::make_message(std::move(read)); });
  }

  /// @tparam RequestKey `std::string`, or nothing.
  template <class Message, class... RequestKey>
  static auto handler(const actor_type& type, const request_sender& send) {
    return [type, send](const std::string& key, const Message& content,
                        const RequestKey&... request_key) {
      auto request = type.to_message(key, content);
      if (request)
        make_awaited(*request, std::optional<std::string>{request_key...});
      return send(std::move(request), &decode<Message>, type.to_query(content),
                  {});
    };
  }

  static caf::message_handler handlers(const actor_type& type,
                                       const request_sender& send) {
    return {handler<Messages>(type, send)...,
            handler<Messages, std::string>(type, send)...};
  }
};

} // namespace detail

/// The durable actors of one type as a typed CAF actor, such as
/// `durable_handle<decltype(accounts)>`. It can be published for nodes without
/// database access. CAF must know the types of the messages and replies.
///
/// A request is `(key, message)` or `(key, message, request key)`. It starts
/// the actor if necessary. Requests of one sender to one key run in order. The
/// response is what the handler returned, once that has been committed.
///
/// The handle answers a query itself, from the committed state. A query sees
/// every reply that has been given, and may overtake requests that have none.
///
/// Errors are those of `inbox::ask`, as `caf::error`; see `to_failure`.
template <class Durable>
using durable_handle =
  typename detail::handle_types<std::remove_cvref_t<Durable>>::handle;

/// Spawns a handle in the host's system. It shares connections, and ends, as
/// the actor of `spawn_queue` does. Requests that are open at its end get
/// `errc::outcome_unknown`.
template <class State, class... Messages>
durable_handle<durable<State, Messages...>>
spawn_handle(caf::actor_system& host, const pool& database,
             const durable<State, Messages...>& type,
             const handle_settings& settings = {}) {
  using types = detail::handle_types<durable<State, Messages...>>;
  return caf::actor_cast<typename types::handle>(detail::spawn_handle_actor(
    host, database, type.to_subscription(), settings,
    std::bind_front(&types::handlers, std::cref(type))));
}

/// Spawns a handle on a service's pool. It may outlive the service.
template <class State, class... Messages>
durable_handle<durable<State, Messages...>>
spawn_handle(caf::actor_system& host, const service& server,
             const durable<State, Messages...>& type,
             const handle_settings& settings = {}) {
  return spawn_handle(host, server.database_pool(), type, settings);
}

} // namespace inbox
