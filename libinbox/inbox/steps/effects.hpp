#pragma once

#include "inbox/workflow.hpp"

namespace inbox {

class actor_turn;
class effects;

namespace detail {

/// `{"NAME": message}`, as a typed actor receives it.
template <class Message>
nlohmann::json named_message(const Message& message) {
  nlohmann::json named;
  if constexpr (std::is_empty_v<Message>)
    named[std::string{Message::message_name}] = nlohmann::json::object();
  else
    named[std::string{Message::message_name}] = message;
  return named;
}

template <class Message>
concept has_message_name = requires {
  std::string_view{Message::message_name};
};

/// The message in `{"NAME": message}`, if it is a `Message`.
template <class Message>
std::optional<Message> message_in(const nlohmann::json& named) {
  const auto found = named.find(std::string{Message::message_name});
  if (found == named.end())
    return std::nullopt;
  if constexpr (std::is_empty_v<Message>)
    return Message{};
  else
    return found->template get<Message>();
}

} // namespace detail

/// A message of `effects::send` that its receiver has refused or set aside, or
/// that could not be delivered. The sender gets it once, if its state has
/// `void on_failed(const inbox::failed_message&, inbox::effects&)`.
struct failed_message {
  std::string queue{};  ///< the receiver's
  std::string key{};    ///< the receiver's, without the queue's name
  nlohmann::json value; ///< `{"NAME": message}`
  std::string reason;   ///< the text of the error
  bool was_refused
    = false; ///< The handler returned the error, and did not fail.
  std::string refusal_code{}; ///< see `failure::refusal_code`
  /// The handler has committed, and then its promise has failed.
  bool has_run = false;

  /// The message, if it is a `Message`.
  template <class Message>
  [[nodiscard]] std::optional<Message> as() const {
    return detail::message_in<Message>(value);
  }

  /// @cond
  static constexpr std::string_view message_name = "inbox.failed";
  NLOHMANN_DEFINE_TYPE_INTRUSIVE_WITH_DEFAULT(failed_message, queue, key, value,
                                              reason, was_refused, refusal_code,
                                              has_run)
  /// @endcond
};

/// Stands for a reply that an actor gives later, with `effects::reply`. It can
/// be a field of the actor's state or of one of its messages.
template <class Reply = void>
class reply_promise {
public:
  /// @cond
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(reply_promise, id)
  /// @endcond

private:
  friend class effects;

  std::string id;
};

/// One call of `effects`, as a unit test sees it.
struct effect {
  /// Which function was called.
  enum class kind : std::uint8_t {
    send,         ///< `send`
    send_later,   ///< `send_later`
    ask,          ///< `ask`, of an actor
    ask_job,      ///< `ask`, of a job queue
    promise,      ///< `make_promise`
    reply,        ///< `reply`
    timer,        ///< `set_timer`
    repeat_timer, ///< `repeat_timer`
    cancel_timer, ///< `cancel_timer`
    enqueue,      ///< `enqueue`
    publish,      ///< `publish`
    execute,      ///< `execute`
    erase,        ///< `erase`
  };

  kind what = kind::send; ///< which function was called
  /// The queue, the timer's name, the published name, or the SQL.
  std::string name{};
  std::string key{};              ///< of the receiving actor
  std::string payload{};          ///< the message, job or reply; see `as`
  duration delay{};               ///< the delay, period or timeout
  std::vector<value> values{};    ///< of the SQL
  std::optional<failure> error{}; ///< of a reply
  nlohmann::json then{};          ///< the continuation of an `ask`

  /// The message, job or reply; nothing if it is a message of another type.
  /// Throws if the payload is not a `T`.
  template <class T>
  [[nodiscard]] std::optional<T> as() const {
    const bool is_job = what == kind::enqueue || what == kind::ask_job;
    if (payload.empty())
      return std::nullopt;
    if constexpr (std::is_same_v<T, std::string>)
      if (is_job || what == kind::publish)
        return payload;
    const auto json = nlohmann::json::parse(payload);
    if constexpr (detail::has_message_name<T>)
      if (!is_job && what != kind::publish && what != kind::reply)
        return detail::message_in<T>(json);
    if constexpr (detail::stored_value<T>::is_possible)
      return detail::stored_value<T>::read(json);
    return std::nullopt;
  }

  /// The continuation of an `ask`, if it is a `Message`.
  template <class Message>
  [[nodiscard]] std::optional<Message> continuation() const {
    return detail::message_in<Message>(then);
  }
};

namespace detail {

/// An effect, with what the turn needs to carry it out.
struct pending_effect : effect {
  nlohmann::json message{};
  std::string table{};
  outcome follow_up = ack();
};

} // namespace detail

/// What a typed actor does beside changing its state. All of it commits with
/// that state, or not at all. Valid until the handler returns.
///
/// The message of a timer and the continuation of an `ask` are listed in the
/// state's `internal_messages`, or in the `durable`.
class effects {
public:
  /// For a unit test, which calls a handler itself, and then reads `list`.
  explicit effects(std::string key, time_point now = {})
    : key_{std::move(key)}, now_{now} {}
  effects(const effects&) = delete;
  effects& operator=(const effects&) = delete;

  /// The key of the actor that is running.
  [[nodiscard]] std::string key() const;
  /// The service's time when the actor began to handle its current messages.
  [[nodiscard]] time_point now() const noexcept { return now_; }
  /// The actor's job, with its attempt and its stop token.
  /// @pre a service has called the handler.
  [[nodiscard]] const context& job() const noexcept { return *job_; }
  /// The calls so far, in order.
  [[nodiscard]] std::vector<effect> list() const;

  /// Sends a message to an actor of the same kind, and starts it if need be.
  /// Messages from one actor to another arrive once, and in order.
  template <class Message>
  void send(std::string_view to, const Message& message) {
    add_mail(nullptr, to, detail::named_message(message));
  }

  /// Sends a message to an actor of another `durable` in the same database.
  template <class Actors, class Message>
  void send(const Actors& actors, std::string_view to, const Message& message) {
    Actors::template check_takes<Message>();
    add_mail(&actors.queue_, to, detail::named_message(message));
  }

  /// Sends a message to this actor after a delay. Unlike a timer, it cannot be
  /// cancelled.
  template <class Message>
  void send_later(duration delay, const Message& message) {
    add_delayed(effect::kind::send_later, {}, delay,
                detail::named_message(message));
  }

  /// Sends a message to this actor after a delay, and replaces the timer of
  /// that name.
  template <class Message>
  void set_timer(std::string name, duration delay, const Message& message) {
    add_delayed(effect::kind::timer, std::move(name), delay,
                detail::named_message(message));
  }

  /// Sends a message to this actor once in each period, and replaces the timer
  /// of that name. Ticks that were missed arrive as one. A tick that fails is
  /// tried again, and never ends the timer.
  template <class Message>
  void repeat_timer(std::string name, duration period, const Message& message) {
    add_delayed(effect::kind::repeat_timer, std::move(name), period,
                detail::named_message(message));
  }

  /// The timer of that name, if any, does not fire, even if it is due.
  void cancel_timer(std::string name);

  /// Sends a request to an actor, and does not wait. The reply, the error or
  /// `errc::timed_out` arrives once, with the continuation `then`:
  ///
  ///   struct paid {
  ///     static constexpr std::string_view message_name = "paid";
  ///     using result_type = balance;
  ///   };
  ///   void on(paid then, inbox::expected<balance> result, inbox::effects&);
  ///
  /// Other messages run meanwhile. A time-out does not take the request back.
  template <class Actors, class Message, class Then>
  void ask(const Actors& actors, std::string_view to, const Message& message,
           duration timeout, const Then& then) {
    Actors::template check_takes<Message>();
    static_assert(
      std::is_same_v<typename Then::result_type,
                     typename Actors::template reply_type<Message>>,
      "inbox: the continuation's result_type must be the type of the reply");
    auto continuation = detail::named_message(then);
    add_mail(&actors.queue_, to, detail::named_message(message));
    await_last(effect::kind::ask, timeout, std::move(continuation));
  }

  /// Adds a job, whose result or final error arrives as the reply of an actor
  /// does. A `result_type` of `std::string` takes the result as it is, and any
  /// other type reads it as JSON. The job cannot have a unique key or a request
  /// key.
  template <class Job, class Then>
  void ask(const job_queue<Job>& queue, const std::type_identity_t<Job>& job,
           duration timeout, const Then& then,
           const job_options& options = {}) {
    static_assert(detail::stored_value<typename Then::result_type>::is_possible,
                  "inbox: a result_type needs to_json and from_json");
    auto continuation = detail::named_message(then);
    enqueue(queue, job, options);
    await_last(effect::kind::ask_job, timeout, std::move(continuation));
  }

  /// Lets this actor answer the current message later. The handler returns the
  /// promise in place of its reply.
  /// @param longest the caller gets `errc::gave_up` after this time.
  template <class Reply = void>
  [[nodiscard]] reply_promise<Reply>
  make_promise(duration longest = std::chrono::hours{24}) {
    reply_promise<Reply> promise;
    promise.id = add_promise(longest);
    return promise;
  }

  /// Answers with a value, or with an error from `inbox::refuse`. Only the
  /// first answer to a promise counts. It is final, so `errc::timed_out` and
  /// `errc::outcome_unknown` become `errc::gave_up`.
  template <class Reply>
  void reply(const reply_promise<Reply>& promise,
             const std::type_identity_t<expected<Reply>>& answer = {}) {
    add_reply(promise.id, detail::to_reply(answer));
  }

  /// Adds a job to a queue in the same database.
  template <class Job>
  void enqueue(const job_queue<Job>& queue,
               const std::type_identity_t<Job>& job,
               const job_options& options = {}) {
    add(effect::kind::enqueue).follow_up.then(queue, job, options);
  }

  /// Publishes an `outgoing`, or a value of a `published` type, as
  /// `outcome::then` does.
  template <class Message = outgoing>
  void publish(const Message& message) {
    add(effect::kind::publish).follow_up.then(message);
  }

  /// Runs one INSERT, UPDATE, DELETE, REPLACE, MERGE, SELECT or WITH in the
  /// actor's commit, with a `?` for each value. If the database rejects it, the
  /// current message fails. On Postgres, a text with `$1` is passed as it is.
  void execute(std::string sql, std::vector<value> values = {});

  /// Ends this actor, and deletes its state and its timers. The reply and the
  /// other effects happen. A later message starts a new actor.
  void erase();

private:
  friend class actor_turn;

  effects(const context& job, time_point now, std::string promise_id)
    : job_{&job}, now_{now}, promise_id_{std::move(promise_id)} {}

  detail::pending_effect& add(effect::kind what, std::string name = {});
  void add_mail(const expected<subscription>* actors, std::string_view to,
                nlohmann::json message);
  void add_delayed(effect::kind what, std::string name, duration delay,
                   nlohmann::json message);
  void await_last(effect::kind what, duration timeout, nlohmann::json then);
  std::string add_promise(duration longest);
  void add_reply(std::string promise_id, expected<std::string> json);

  const context* job_ = nullptr; ///< null in a unit test
  std::string key_;              ///< only in a unit test
  time_point now_;
  std::string promise_id_; ///< for the current message
  std::vector<detail::pending_effect> pending_;
};

} // namespace inbox
