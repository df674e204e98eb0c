#pragma once

#include <algorithm>
#include <array>

#include "inbox/steps/effects.hpp"

namespace inbox::detail {

/// Effects report errors by failing the handler.
template <class T>
T value_or_throw(expected<T> result) {
  if (!result)
    throw std::runtime_error{result.error().message()};
  if constexpr (!std::is_void_v<T>)
    return std::move(*result);
}

template <class Message>
concept has_message_name = requires {
  std::string_view{Message::message_name};
};

template <class... Messages>
constexpr bool have_distinct_names() {
  if constexpr ((has_message_name<Messages> && ...)) {
    std::array<std::string_view, sizeof...(Messages)> names{
      Messages::message_name...};
    std::sort(names.begin(), names.end());
    return std::adjacent_find(names.begin(), names.end()) == names.end();
  }
  return true;
}

template <class T>
concept is_actor_reply = std::is_void_v<T> || stored_value<T>::is_possible;

template <class State, class Message>
concept takes_with_effects = requires(State& state, Message message,
                                      effects& out) {
  state.on(std::move(message), out);
};

template <class State, class Message>
concept takes_plain = requires(State& state, Message message) {
  state.on(std::move(message));
};

template <class State>
concept has_on_failed = requires {
  &State::on_failed;
};

template <class State>
concept takes_failures = requires(State& state, failed_message message,
                                  effects& out) {
  { state.on_failed(message, out) } -> std::same_as<void>;
};

template <class State, class Message>
auto call_actor([[maybe_unused]] State& state, [[maybe_unused]] Message message,
                [[maybe_unused]] effects& out) {
  if constexpr (std::is_same_v<Message, failed_message>)
    state.on_failed(message, out);
  else if constexpr (takes_with_effects<State, Message>)
    return state.on(std::move(message), out);
  else if constexpr (takes_plain<State, Message>)
    return state.on(std::move(message));
}

template <class State, class Message>
using actor_result = decltype(call_actor(
  std::declval<State&>(), std::declval<Message>(), std::declval<effects&>()));

/// A stored state. An actor starts with `{}`, which stands for `State{}`.
template <class State>
struct actor_state {
  State value{};

  friend void from_json(const nlohmann::json& stored, actor_state& state) {
    if constexpr (json_convertible<State>)
      if (stored != nlohmann::json::object())
        state.value = stored.get<State>();
  }
};

/// What `from_json` of a message has thrown.
struct undecodable_message : std::runtime_error {
  using std::runtime_error::runtime_error;
};

template <class Message>
Message read_message([[maybe_unused]] const nlohmann::json& body) {
  try {
    if constexpr (std::is_empty_v<Message>)
      return Message{};
    else
      return body.get<Message>();
  } catch (const std::exception& error) {
    throw undecodable_message{error.what()};
  }
}

/// One call of a handler, as JSON.
struct handled_message {
  nlohmann::json before; ///< null for the default state
  nlohmann::json after;  ///< null if the message was refused
  expected<std::string> reply = "null";
};

/// Each call reads the state anew, and so sees nothing that is not stored.
template <class State, class Message>
handled_message handle_message(const nlohmann::json& stored,
                               const nlohmann::json& body, effects& out) {
  auto message = read_message<Message>(body);
  auto state = stored.get<actor_state<State>>().value;
  handled_message call;
  if (stored != nlohmann::json::object())
    call.before = nlohmann::json(state);
  if constexpr (std::is_void_v<actor_result<State, Message>>)
    call_actor(state, std::move(message), out);
  else
    call.reply = to_reply(call_actor(state, std::move(message), out));
  if (call.reply)
    call.after = nlohmann::json(state);
  return call;
}

struct named_handler {
  std::string name;
  std::size_t size = 0; ///< of the message's type
  handled_message (*call)(const nlohmann::json& state,
                          const nlohmann::json& body, effects&)
    = nullptr;
};

/// See `durable_options`.
struct actor_limits {
  std::uint32_t max_attempts = 0;
  std::uint32_t version = 0;
  duration wait_for_code{};
};

/// An actor's state and handlers, without their types.
struct actor_behavior {
  actor_limits limits{};
  std::vector<named_handler> handlers{};
  /// Throws if the state cannot be read.
  void (*check_state)(const nlohmann::json& stored) = nullptr;
  nlohmann::json (*default_state)() = nullptr;
};

/// A type that `durable` has refused causes no second compile error here.
template <class State, class Message>
void add_handler([[maybe_unused]] actor_behavior& behavior) {
  constexpr bool is_stored
    = std::is_empty_v<Message> || json_convertible<Message>;
  if constexpr (has_message_name<Message> && is_stored
                && is_actor_reply<actor_result<State, Message>>)
    behavior.handlers.push_back({.name = std::string{Message::message_name},
                                 .size = sizeof(Message),
                                 .call = &handle_message<State, Message>});
}

template <class State, class... Messages>
actor_behavior behavior_of(const actor_limits& limits) {
  actor_behavior behavior{.limits = limits};
  if constexpr (json_convertible<State>) {
    behavior.check_state = [](const nlohmann::json& stored) {
      stored.get<actor_state<State>>();
    };
    behavior.default_state = [] { return nlohmann::json(State{}); };
    (add_handler<State, Messages>(behavior), ...);
    if constexpr (takes_failures<State>)
      add_handler<State, failed_message>(behavior);
  }
  return behavior;
}

workflow_handler make_actor_handler(actor_behavior behavior);

/// Gives a message its request key, for a caller that waits for the reply.
void make_awaited(job_signal& request, std::optional<std::string> request_key);

expected<subscription> actor_queue(const expected<subscription>& actors,
                                   subscription_settings settings,
                                   std::uint32_t max_attempts);
/// The unique key of an actor's job.
std::string actor_key(const subscription& actors, std::string_view key);
/// The same, or why `key` is not valid.
expected<std::string> checked_actor_key(const subscription& actors,
                                        std::string_view key);
/// A message that starts its actor if need be.
expected<job_signal>
actor_message(const expected<subscription>& actors, std::string_view key,
              const std::function<nlohmann::json()>& write);

} // namespace inbox::detail
