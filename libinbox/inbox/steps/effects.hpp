#pragma once

#include "inbox/workflow.hpp"

namespace inbox {

class actor_turn;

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

  /// The message, if it is a `Message`.
  template <class Message>
  [[nodiscard]] std::optional<Message> as() const {
    const auto found = value.find(std::string{Message::message_name});
    if (found == value.end())
      return std::nullopt;
    if constexpr (std::is_empty_v<Message>)
      return Message{};
    else
      return found->template get<Message>();
  }

  /// @cond
  static constexpr std::string_view message_name = "inbox.failed";
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(failed_message, queue, key, value, reason,
                                 was_refused)
  /// @endcond
};

/// What a typed actor does beside changing its state. All of it commits with
/// that state, or not at all. Valid until the handler returns.
class effects {
public:
  effects(const effects&) = delete;
  effects& operator=(const effects&) = delete;

  /// The key of the actor that is running.
  [[nodiscard]] std::string key() const;
  /// The actor's job, with its attempt and its stop token.
  [[nodiscard]] const context& job() const noexcept { return job_; }

  /// Sends a message to an actor of the same kind, and starts it if need be.
  /// Messages from one actor to another arrive once, and in order.
  template <class Message>
  void send(std::string_view to, const Message& message) {
    send_to(nullptr, to, detail::named_message(message));
  }

  /// Sends a message to an actor of another `durable` in the same database.
  template <class Actors, class Message>
  void send(const Actors& actors, std::string_view to, const Message& message) {
    Actors::template check_takes<Message>();
    send_to(&actors.queue_, to, detail::named_message(message));
  }

  /// Sends a message to this actor after a delay.
  template <class Message>
  void send_later(duration delay, const Message& message) {
    send_to_self(delay, detail::named_message(message));
  }

  /// Adds a job to a queue in the same database.
  template <class Job>
  void enqueue(const job_queue<Job>& queue,
               const std::type_identity_t<Job>& job,
               const job_options& options = {}) {
    added_.then(queue, job, options);
  }

  /// Publishes an `outgoing`, or a value of a `published` type, as
  /// `outcome::then` does.
  template <class Message = outgoing>
  void publish(const Message& message) {
    added_.then(message);
  }

private:
  friend class actor_turn;

  effects(const context& job, bool takes_failures)
    : job_(job), takes_failures_{takes_failures} {}
  void send_to(const expected<subscription>* actors, std::string_view to,
               const nlohmann::json& message);
  void send_to_self(duration delay, const nlohmann::json& message);

  const context& job_;
  bool takes_failures_;
  outcome added_ = ack();
};

} // namespace inbox
