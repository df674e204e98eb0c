#pragma once

// Durable actors: `inbox::durable`, `inbox::effects`, `inbox::request` and
// `ask`.

#include "inbox/steps/actor_state.hpp"
#include "inbox/steps/ask.hpp"
#include "inbox/steps/detail/typed_actor.hpp"
#include "inbox/steps/request.hpp"

namespace inbox {

/// The settings of a `durable`.
struct durable_options {
  /// A message whose handler has thrown so often is set aside.
  std::uint32_t max_attempts = 3;
  std::string_view table = standard_table_name; ///< a standard table
  /// Is stored with each state that this code changes. Code with a lower
  /// version leaves such an actor alone, and so cannot drop its new fields.
  std::uint32_t version = 0;
  /// How long a message with an unknown name waits for a process that knows
  /// it. Then it is set aside. Later messages of its actor wait behind it.
  duration wait_for_code = std::chrono::minutes{5};
};

/// How `durable::send` sends.
struct send_options {
  /// A repeat with this key is not handled again for 24 hours, and `ask` reads
  /// its reply.
  std::optional<std::string> request_key{};
  bool notify = false; ///< See `job_signal::notify`.
};

/// One kind of actor, whose states and mailboxes are in the database:
///
///   struct account {
///     std::int64_t cents = 0;
///     balance on(deposit request) { return {cents += request.cents}; }
///     inbox::expected<balance> on(transfer request, inbox::effects& effects);
///   };
///   inline const inbox::durable<account, deposit, transfer>
///   accounts{"accounts"};
///
/// Each key has its own `State`, which handles one message at a time. What `on`
/// returns is the reply. After an error or an exception, the state is as it was
/// and no effect happens. States, messages and replies are stored as JSON. The
/// object is immutable and holds no connection.
template <class State, class... Messages>
class durable {
  static_assert(
    detail::json_convertible<State> && std::is_default_constructible_v<State>,
    "inbox: an actor's state needs a default constructor, to_json and "
    "from_json");
  static_assert(
    ((detail::takes_plain<
        State, Messages> || detail::takes_with_effects<State, Messages>)&&...),
    "inbox: an actor's state needs a public on(Message) or "
    "on(Message, inbox::effects&) for each message");
  static_assert(
    ((std::is_empty_v<Messages> || detail::json_convertible<Messages>)&&...),
    "inbox: an actor's message needs to_json and from_json");
  static_assert((detail::has_message_name<Messages> && ...),
                "inbox: an actor's message needs a stored name: static "
                "constexpr std::string_view message_name = \"deposit\";");
  static_assert(detail::have_distinct_names<Messages...>(),
                "inbox: two messages of an actor have the same message_name");
  static_assert(!detail::has_on_failed<State> || detail::takes_failures<State>,
                "inbox: write void on_failed(const inbox::failed_message&, "
                "inbox::effects&)");

public:
  /// What the handler of a message returns, without an `expected`. May be void.
  template <class Message>
  using reply_type = typename detail::tried<
    detail::actor_result<State, Message>>::type::value_type;
  static_assert((detail::is_actor_reply<reply_type<Messages>> && ...),
                "inbox: an actor's on() returns void, a type with to_json and "
                "from_json, or an inbox::expected of one");

  /// @param name of the queue. An invalid one is reported when it is used.
  explicit durable(std::string name, const durable_options& options = {})
    : queue_{standard_queue(std::move(name), {}, options.table)},
      limits_{.max_attempts = options.max_attempts,
              .version = options.version,
              .wait_for_code = std::clamp(options.wait_for_code,
                                          duration::zero(), max_delay)} {}

  /// Sends a message without waiting for its reply, and starts the actor if
  /// need be. Targets and errors are those of `send_signal`.
  template <class Target, class Message>
  expected<signal_result> send(Target& target, std::string_view key,
                               const Message& message,
                               const send_options& options = {}) const {
    return to_message(key, message).and_then([&](job_signal sent) {
      sent.message_key = options.request_key;
      sent.notify = options.notify;
      return send_signal(target, *queue_, sent);
    });
  }

  /// Sends a message through a temporary `PGconn*` or `sqlite3*`.
  template <detail::temporary_handle Handle, class Message>
  expected<signal_result> send(Handle&& handle, std::string_view key,
                               const Message& message,
                               const send_options& options = {}) const {
    return send(handle, key, message, options);
  }

  /// The INSERT that sends a message, for the transaction of any database
  /// client. See `signal_statement`.
  template <class Message>
  expected<sql_statement>
  message_statement(const sql_format& format, std::string_view key,
                    const Message& message,
                    const send_options& options = {}) const {
    detail::statement_target target{.format = format};
    return target.take(send(target, key, message, options));
  }

  /// Sends a message through an `admin` or a `service`, and waits for its
  /// reply. A time-out does not take the request back.
  /// @param request_key a repeat with this key gets the same reply for 24
  /// hours. A message of another type is refused with it.
  /// @returns the handler's error, or one of `inbox::ask`.
  template <class Target, class Message>
  expected<reply_type<Message>>
  ask(Target& target, std::string_view key, const Message& message,
      duration timeout, std::optional<std::string> request_key = {}) const {
    return to_message(key, message)
      .and_then([&](job_signal sent) {
        detail::make_awaited(sent, std::move(request_key));
        return inbox::ask(target, *queue_, std::move(sent), timeout);
      })
      .and_then(detail::decode_reply<reply_type<Message>>);
  }

  /// Reads an actor's committed state. It runs no handler and takes no lock.
  /// @returns `errc::no_such_job` if the actor has not started, or was
  /// cancelled.
  expected<State> state(admin& reader, std::string_view key) const {
    try {
      return queue_
        .and_then([&](const subscription& queue) {
          return reader.actor_state(queue, detail::actor_key(queue, key));
        })
        .map([](const std::string& stored) {
          return detail::parse_stored(stored)
            .get<detail::actor_state<State>>()
            .value;
        });
    } catch (...) {
      return tl::make_unexpected(detail::exception_failure(
        errc::undecodable, "the actor's state cannot be read: "));
    }
  }

  /// The actors' queue, as `admin` takes it. The default `poll_interval` of
  /// one second becomes 100 ms. No setting can end an actor: failure policies
  /// apply to its messages.
  expected<subscription>
  to_subscription(subscription_settings settings = {}) const {
    return detail::actor_queue(queue_, std::move(settings),
                               limits_.max_attempts);
  }

  /// A message as `send_signal` and `inbox::ask` take it.
  template <class Message>
  expected<job_signal> to_message(std::string_view key,
                                  const Message& message) const {
    check_takes<Message>();
    return detail::actor_message(
      queue_, key, [&] { return detail::named_message(message); });
  }

  /// What `service::serve` runs for each actor.
  [[nodiscard]] workflow_handler to_handler() const {
    return detail::make_actor_handler(
      detail::behavior_of<State, Messages...>(limits_));
  }

private:
  friend class effects;

  template <class Message>
  static void check_takes() noexcept {
    static_assert((std::is_same_v<Message, Messages> || ...),
                  "inbox: this actor does not take that message; add its type "
                  "to inbox::durable<State, Messages...>");
  }

  expected<subscription> queue_;
  detail::actor_limits limits_;
};

} // namespace inbox
