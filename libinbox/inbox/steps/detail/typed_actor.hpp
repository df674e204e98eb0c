#pragma once

#include <algorithm>
#include <array>

#include "inbox/steps/effects.hpp"

namespace inbox {

/// The type of a state's `internal_messages`.
template <class... Messages>
struct message_list {};

} // namespace inbox

namespace inbox::detail {

/// Effects report errors by failing the handler.
template <class T>
T value_or_throw(expected<T> result) {
  if (!result)
    throw std::runtime_error{result.error().message()};
  if constexpr (!std::is_void_v<T>)
    return std::move(*result);
}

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

template <class State>
concept has_dependencies = requires {
  typename State::dependencies_type;
};

template <class State>
struct internal_messages_of : std::type_identity<message_list<>> {};
template <class State>
requires requires {
  typename State::internal_messages;
}
struct internal_messages_of<State>
  : std::type_identity<typename State::internal_messages> {};

template <class State, class... Arguments>
concept takes = requires(State& state, Arguments... arguments) {
  state.on(std::forward<Arguments>(arguments)...);
};

template <class State, class... Arguments>
concept takes_dependencies = takes<State, Arguments..., effects&,
                                   const typename State::dependencies_type&>;

/// Whether an `on` takes the arguments, and maybe effects and dependencies.
template <class State, class... Arguments>
concept handles = takes<State, Arguments...> || takes<
  State, Arguments..., effects&> || takes_dependencies<State, Arguments...>;

/// Whether the message is the continuation of an `effects::ask`.
template <class State, class Message>
concept takes_result
  = handles<State, Message, expected<typename Message::result_type>>;

template <class Message>
concept is_query = requires {
  requires std::bool_constant<Message::is_query>::value;
};

template <class State>
concept has_on_failed = requires {
  &State::on_failed;
};

template <class State, class... Dependencies>
concept takes_failures_with = requires(State& state, failed_message message,
                                       effects& out,
                                       const Dependencies&... dependencies) {
  { state.on_failed(message, out, dependencies...) } -> std::same_as<void>;
};

template <class State>
concept takes_failures = takes_failures_with<State> || takes_failures_with<
  State, typename State::dependencies_type>;

template <class State>
const auto& dependencies_of(const void* dependencies) {
  return *static_cast<const typename State::dependencies_type*>(dependencies);
}

template <class State, class... Arguments>
auto call_actor([[maybe_unused]] State& state, [[maybe_unused]] effects& out,
                [[maybe_unused]] const void* dependencies,
                [[maybe_unused]] Arguments... arguments) {
  constexpr bool is_failure
    = (std::is_same_v<Arguments, failed_message> && ...);
  if constexpr (is_failure && takes_failures_with<State>)
    state.on_failed(arguments..., out);
  else if constexpr (is_failure)
    state.on_failed(arguments..., out, dependencies_of<State>(dependencies));
  else if constexpr (takes_dependencies<State, Arguments...>)
    return state.on(std::move(arguments)..., out,
                    dependencies_of<State>(dependencies));
  else if constexpr (takes<State, Arguments..., effects&>)
    return state.on(std::move(arguments)..., out);
  else if constexpr (takes<State, Arguments...>)
    return state.on(std::move(arguments)...);
}

template <class State, class Message>
using actor_result = decltype(call_actor(std::declval<State&>(),
                                         std::declval<effects&>(), nullptr,
                                         std::declval<Message>()));

/// What a handler returns, without an `expected`.
template <class State, class Message>
using returned_type =
  typename tried<actor_result<State, Message>>::type::value_type;

template <class T>
struct promised : std::type_identity<T> {};
template <class T>
struct promised<reply_promise<T>> : std::type_identity<T> {};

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

/// @returns the reply as JSON, or the refusal.
template <class State, class... Arguments>
expected<std::string> run_handler(State& state, effects& out,
                                  const void* dependencies,
                                  Arguments... arguments) {
  const auto run = [&] {
    return call_actor(state, out, dependencies, std::move(arguments)...);
  };
  using result = decltype(run());
  static_assert(
    sizeof...(Arguments) == 1
      || std::is_void_v<result> || std::is_same_v<result, expected<void>>,
    "inbox: the handler of a continuation returns void or "
    "inbox::expected<void>; answer a promise with effects::reply");
  if constexpr (std::is_void_v<result>) {
    run();
    return "null";
  } else {
    return to_reply(run());
  }
}

/// The body of a continuation is its result, with a further field "message".
template <class State, class Message>
expected<std::string> handle_message(void* object, const nlohmann::json& body,
                                     effects& out, const void* dependencies) {
  auto& state = static_cast<actor_state<State>*>(object)->value;
  if constexpr (takes_result<State, Message>)
    return run_handler(state, out, dependencies,
                       read_message<Message>(body.at("message")),
                       read_result<typename Message::result_type>(body));
  else
    return run_handler(state, out, dependencies, read_message<Message>(body));
}

struct named_handler {
  std::string name;
  std::size_t size = 0; ///< of the message's type
  /// Takes a state that `actor_behavior::decode_state` has returned.
  expected<std::string> (*call)(void* state, const nlohmann::json& body,
                                effects&, const void* dependencies)
    = nullptr;
  bool takes_result = false;
  bool returns_promise = false;
  bool is_query = false;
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
  std::shared_ptr<void> (*decode_state)(const nlohmann::json& stored) = nullptr;
  nlohmann::json (*encode_state)(const void* state) = nullptr;
  nlohmann::json (*default_state)() = nullptr;
  std::shared_ptr<const void> dependencies{};
};

/// A type that `durable` has refused causes no second compile error here.
template <class State, class Message>
void add_handler([[maybe_unused]] actor_behavior& behavior) {
  using returned = returned_type<State, Message>;
  constexpr bool is_stored
    = std::is_empty_v<Message> || json_convertible<Message>;
  if constexpr (has_message_name<Message> && is_stored
                && is_actor_reply<actor_result<State, Message>>)
    behavior.handlers.push_back(
      {.name = std::string{Message::message_name},
       .size = sizeof(Message),
       .call = &handle_message<State, Message>,
       .takes_result = takes_result<State, Message>,
       .returns_promise
       = !std::is_same_v<returned, typename promised<returned>::type>,
       .is_query = is_query<Message>});
}

template <class State, class... Public, class... Internal>
void add_handlers(actor_behavior& behavior, message_list<Public...> /*listed*/,
                  message_list<Internal...> /*internal*/) {
  static_assert(
    ((handles<State, Internal> || takes_result<State, Internal>)&&...),
    "inbox: an internal message needs a public on(Message), or as a "
    "continuation on(Message, inbox::expected<Message::result_type>)");
  static_assert(
    ((has_message_name<
        Internal> && (std::is_empty_v<Internal> || json_convertible<Internal>))
     && ...),
    "inbox: an internal message needs a message_name, to_json and from_json");
  static_assert(sizeof...(Internal) == 0
                  || have_distinct_names<Public..., Internal...>(),
                "inbox: an internal message has the message_name of another");
  (add_handler<State, Public>(behavior), ...);
  (add_handler<State, Internal>(behavior), ...);
}

template <class State, class... Messages>
actor_behavior behavior_of(const actor_limits& limits) {
  actor_behavior behavior{.limits = limits};
  if constexpr (json_convertible<State>) {
    using state = actor_state<State>;
    behavior.decode_state =
      [](const nlohmann::json& stored) -> std::shared_ptr<void> {
      return std::make_shared<state>(stored.get<state>());
    };
    behavior.encode_state = [](const void* object) {
      return nlohmann::json(static_cast<const state*>(object)->value);
    };
    behavior.default_state = [] { return nlohmann::json(State{}); };
    add_handlers<State>(behavior, message_list<Messages...>{},
                        typename internal_messages_of<State>::type{});
    if constexpr (takes_failures<State>)
      add_handler<State, failed_message>(behavior);
  }
  return behavior;
}

workflow_handler make_actor_handler(actor_behavior behavior);

/// Makes the outcome fail if the message is not valid.
void add_follow_up(outcome& answer, const expected<subscription>& actors,
                   const expected<job_signal>& message);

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
