#pragma once

#include <algorithm>
#include <array>

#include "inbox/steps/effects.hpp"

namespace inbox::detail {

/// A message's second field, if its sender has `on_failed`.
inline constexpr auto sender_field = "inbox.from";
inline constexpr auto actor_topic = "call";
inline constexpr auto initial_state = "{}";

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

/// What a message has led to, as JSON.
struct actor_turn {
  std::string state;
  expected<std::string> reply;
};

/// Throws what the handler throws, and if its state could not be read again.
template <class Message, class State>
actor_turn handle_message(State& state, const nlohmann::json& body,
                          effects& out) {
  const auto call = [&] {
    if constexpr (std::is_empty_v<Message>)
      return call_actor(state, Message{}, out);
    else
      return call_actor(state, body.get<Message>(), out);
  };
  actor_turn turn{.state = {}, .reply = "null"};
  if constexpr (std::is_void_v<actor_result<State, Message>>)
    call();
  else
    turn.reply = to_reply(call());
  if (!turn.reply)
    return turn;
  turn.state = nlohmann::json(state).dump();
  if (turn.state == "{}" && nlohmann::json(State{}).dump() != "{}")
    throw std::runtime_error{"the state {} stands for the default state; give "
                             "its JSON a field that is always there"};
  parse_stored(turn.state).template get<actor_state<State>>();
  return turn;
}

/// Sets `turn` if the message is a `Message`. A type that `durable` has refused
/// causes no second compile error here.
template <class Message, class State>
void take_turn([[maybe_unused]] State& state,
               [[maybe_unused]] std::string_view name,
               [[maybe_unused]] const nlohmann::json& body,
               [[maybe_unused]] effects& out,
               [[maybe_unused]] std::optional<actor_turn>& turn) {
  if constexpr (
    has_message_name<
      Message> && json_convertible<State> && (std::is_empty_v<Message> || json_convertible<Message>)&&is_actor_reply<actor_result<State, Message>>)
    if (name == Message::message_name)
      turn = handle_message<Message>(state, body, out);
}

/// An actor's state and handlers, without their types.
struct actor_behavior {
  /// Calls the handler of the message with that name; nothing if there is none.
  std::function<std::optional<actor_turn>(std::string_view name,
                                          const nlohmann::json& body, effects&)>
    call;
  bool takes_failures = false;
};

/// The workflow of every typed actor.
struct actor_loop {
  /// Receives one message, replies, and restarts with the new state.
  static workflow<> run(actor_behavior behavior, std::uint32_t max_attempts,
                        steps& recorder);

private:
  static workflow<std::uint32_t> count_try(steps& recorder);
  static actor_turn try_message(const actor_behavior& behavior,
                                const nlohmann::json& message, steps& recorder);
  static void add_effects(effects& out, steps& recorder);
  static bool tell_sender(const nlohmann::json& sender, failed_message notice,
                          steps& recorder);
  static void set_aside(const nlohmann::json& message,
                        const std::string& reason, steps& recorder);
};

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
