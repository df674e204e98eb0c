#pragma once

// Durable actors: `inbox::durable`, `inbox::effects`, `inbox::request` and
// `ask`.

#include "inbox/steps/actor_state.hpp"
#include "inbox/steps/ask.hpp"
#include "inbox/steps/detail/actor_reads.hpp"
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
  /// In the caller's transaction: adds the message to `inbox.signals`, and so
  /// locks no actor. The result is then always `stored`.
  bool queued = false;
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
///
/// The state may declare two types. `internal_messages`, a `message_list`, has
/// the messages of its timers and continuations, which no client sends. A
/// `dependencies_type` is passed to `service::serve`, and a handler takes it by
/// const reference after its effects.
///
/// A message with `static constexpr bool is_query = true` has a const handler
/// without effects. `ask` and handles run that in their own process, on the
/// committed state, and write nothing.
template <class State, class... Messages>
class durable {
  static_assert(
    detail::json_convertible<State> && std::is_default_constructible_v<State>,
    "inbox: an actor's state needs a default constructor, to_json and "
    "from_json");
  static_assert((detail::handles<State, Messages> && ...),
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
  static_assert(
    ((!detail::is_query<
        Messages> || detail::takes<const State, Messages>)&&...),
    "inbox: the handler of a query is on(Message) const, without effects");
  static_assert(!detail::has_on_failed<State> || detail::takes_failures<State>,
                "inbox: write void on_failed(const inbox::failed_message&, "
                "inbox::effects&)");

public:
  /// What the handler of a message returns, without an `expected` or a
  /// `reply_promise`. May be void.
  template <class Message>
  using reply_type =
    typename detail::promised<detail::returned_type<State, Message>>::type;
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
      sent.queued = options.queued;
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
  /// reply. A time-out does not take the request back. A query is answered from
  /// the committed state, unless that needs other code.
  /// @param request_key a repeat with this key gets the same reply for 24
  /// hours. A message of another type is refused with it.
  /// @returns the handler's error, or one of `inbox::ask`.
  template <class Target, class Message>
  expected<reply_type<Message>>
  ask(Target& target, std::string_view key, const Message& message,
      duration timeout, std::optional<std::string> request_key = {}) const {
    return to_message(key, message)
      .and_then([&](job_signal sent) {
        if constexpr (detail::is_query<Message>)
          if (auto reply = detail::answer_query(
                to_query(message),
                detail::read_state(detail::access_by(target, *queue_),
                                   detail::actor_key(*queue_, key))))
            return std::move(*reply);
        detail::make_awaited(sent, std::move(request_key));
        return inbox::ask(target, *queue_, std::move(sent), timeout);
      })
      .and_then(detail::decode_reply<reply_type<Message>>);
  }

  /// Reads an actor's committed state. It runs no handler and takes no lock.
  /// @returns `errc::no_such_job` if the actor has not started, or was erased
  /// or cancelled.
  expected<State> state(admin& reader, std::string_view key) const {
    return state<admin>(reader, key);
  }

  /// Reads an actor's committed state through a target of `ask`.
  template <class Target>
  [[nodiscard]] expected<State> state(Target& target,
                                      std::string_view key) const {
    return queue_
      .and_then([&](const subscription& queue) {
        return detail::read_state(detail::access_by(target, queue),
                                  detail::actor_key(queue, key));
      })
      .and_then([](const auto& stored) { return to_state(stored.json); });
  }

  /// One page of the actors and their committed states, in the order of their
  /// keys' bytes. A page with fewer actors than the limit is the last.
  /// @param target as for `ask`.
  template <class Target>
  [[nodiscard]] expected<std::vector<listed_actor<State>>>
  list(Target& target, const actor_page& options = {}) const {
    return queue_
      .and_then([&](const subscription& queue) {
        return detail::list_states(detail::access_by(target, queue), options);
      })
      .transform([](const std::vector<detail::stored_state>& stored) {
        std::vector<listed_actor<State>> page;
        page.reserve(stored.size());
        for (const auto& actor : stored)
          page.push_back({.key = actor.key, .state = to_state(actor.json)});
        return page;
      });
  }

  /// The actors' queue, as `admin` takes it. No setting can end an actor:
  /// failure policies apply to its messages.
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
    static_assert(!detail::has_dependencies<State>,
                  "inbox: this state has a dependencies_type; pass one, as in "
                  "service.serve(actors, dependencies)");
    return detail::make_actor_handler(
      detail::behavior_of<State, Messages...>(limits_));
  }

  /// What `service::serve` runs for a state with a `dependencies_type`. All
  /// threads of the queue share one copy.
  template <class Dependencies>
  [[nodiscard]] workflow_handler to_handler(Dependencies dependencies) const {
    auto behavior = detail::behavior_of<State, Messages...>(limits_);
    behavior.dependencies
      = std::make_shared<const typename State::dependencies_type>(
        std::move(dependencies));
    return detail::make_actor_handler(std::move(behavior));
  }

  /// @cond
  template <class Message>
  [[nodiscard]] detail::actor_query
  to_query([[maybe_unused]] const Message& message) const {
    if constexpr (detail::is_query<Message>)
      return {.call = std::bind_front(&durable::run_query<Message>, message),
              .version = limits_.version};
    else
      return {};
  }
  /// @endcond

private:
  friend class effects;
  friend class outcome;

  static expected<State> to_state(std::string_view stored) {
    try {
      return detail::parse_stored(stored)
        .get<detail::actor_state<State>>()
        .value;
    } catch (...) {
      return std::unexpected(detail::exception_failure(
        errc::undecodable, "the actor's state cannot be read: "));
    }
  }

  template <class Message>
  static std::optional<expected<std::string>>
  run_query(const Message& message, std::string_view stored) {
    const auto actor = to_state(stored);
    if (!actor)
      return std::nullopt;
    if constexpr (std::is_void_v<detail::actor_result<State, Message>>)
      return actor->on(Message{message}), expected<std::string>{"null"};
    else
      return detail::to_reply(actor->on(Message{message}));
  }

  template <class Message>
  void add_follow_up(outcome& answer, std::string_view key,
                     const Message& message) const {
    detail::add_follow_up(answer, queue_, to_message(key, message));
  }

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
