#pragma once

// CAF, as this project uses it. Whatever differs between versions of CAF is
// said here and in the two headers of ours below, in our own words, and
// branched on nowhere else.

#include <chrono>
#include <string>
#include <utility>

#pragma push_macro("slots") // a macro in Qt, and a name in CAF
#undef slots
#include <caf/actor_cast.hpp>
#include <caf/actor_system.hpp>
#include <caf/config.hpp>
#include <caf/send.hpp>
#include <caf/stateful_actor.hpp>
#include <caf/typed_actor.hpp>
#include <caf/typed_event_based_actor.hpp>

// CAF_VERSION alone does not tell: an installed 1.1 has a wrong one.
#if CAF_MAJOR_VERSION > 0
#include <caf/anon_mail.hpp>
#elif CAF_VERSION >= 1800
#error "libinbox supports CAF 0.17 and 1.x, but not 0.18 or 0.19"
#endif
#pragma pop_macro("slots")

#include "inbox/actors/caf_config.hpp"
#include "inbox/actors/caf_messages.hpp"

namespace inbox::actors {

/// What an actor tells itself, or hears from a thread of its own: go on.
struct tick {
  using local = void;
  std::uint64_t timer = 0;
};

#if CAF_MAJOR_VERSION > 0

/// The messages an actor takes, each as `caf::result<Answer>(Message)`.
template <class... Signatures>
using interface = caf::typed_actor<Signatures...>;

#else

namespace detail {

template <class Signature>
struct signature;

template <class... A>
struct signature<caf::result<void>(A...)> {
  using type = caf::reacts_to<A...>;
};

template <class R, class... A>
struct signature<caf::result<R>(A...)> {
  using type = typename caf::replies_to<A...>::template with<R>;
};

} // namespace detail

template <class... Signatures>
using interface = caf::typed_actor<
  typename detail::signature<Signatures>::type...>;

#endif

/// Whether a typed actor takes every message of an interface.
template <class Actor, class Interface>
inline constexpr bool implements = caf::detail::tl_subset_of<
  typename Interface::signatures, typename Actor::signatures>::value;

/// The object behind an actor of `Interface` whose state is `State`.
template <class Interface, class State>
using pointer_to = typename Interface::template stateful_pointer<State>;

/// Starts an actor whose state class has a `start(arguments...)` that returns
/// its behaviour.
template <class State, caf::spawn_options Options = caf::no_spawn_options,
          class Spawner, class... Arguments>
typename State::interface_type spawn_state(Spawner& spawner,
                                           Arguments... arguments) {
  using interface_type = typename State::interface_type;
  return spawner.template spawn<Options>(
    [](pointer_to<interface_type, State> self, Arguments... args) ->
    typename interface_type::behavior_type {
#if CAF_MAJOR_VERSION > 0
      return self->state().start(std::move(args)...);
#else
      return self->state.start(std::move(args)...);
#endif
    },
    std::move(arguments)...);
}

/// An actor that checks each message before it enters the mailbox. Only there
/// can it refuse a `kill`, which CAF obeys without calling any handler.
template <class Interface>
class filtered_actor : public Interface::base {
public:
  using base_type = typename Interface::base;

  explicit filtered_actor(caf::actor_config& config) : base_type(config) {}

  using caf::abstract_actor::enqueue;
#if CAF_MAJOR_VERSION > 0
  bool enqueue(caf::mailbox_element_ptr mail, caf::scheduler* unit) override {
    return accepts(*mail) && base_type::enqueue(std::move(mail), unit);
  }
#else
  void enqueue(caf::mailbox_element_ptr mail,
               caf::execution_unit* unit) override {
    if (accepts(*mail))
      base_type::enqueue(std::move(mail), unit);
  }
#endif

private:
  /// Called on the sender's thread. A refused message is dropped.
  virtual bool accepts(caf::mailbox_element& mail) const = 0;
};

/// Sends a message; there is no answer.
template <class Self, class To, class... Message>
void tell(Self* self, const To& to, Message... message) {
#if CAF_MAJOR_VERSION > 0
  self->mail(std::move(message)...).send(to);
#else
  if (to)
    self->send(to, std::move(message)...);
#endif
}

/// Sends a message once `delay` has passed on the actor's clock.
template <class Self, class To, class Message, class Rep, class Period>
void tell_after(Self* self, const To& to,
                std::chrono::duration<Rep, Period> delay, Message message) {
#if CAF_MAJOR_VERSION > 0
  self->mail(std::move(message)).delay(delay).send(to);
#else
  self->delayed_send(to, delay, std::move(message));
#endif
}

/// Sends a message from outside any actor.
template <class To, class... Message>
void tell_anonymously(const To& to, Message... message) {
#if CAF_MAJOR_VERSION > 0
  caf::anon_mail(std::move(message)...).send(to);
#else
  caf::anon_send(to, std::move(message)...);
#endif
}

template <class To, class Message, class Rep, class Period>
void tell_anonymously_after(const To& to,
                            std::chrono::duration<Rep, Period> delay,
                            Message message) {
#if CAF_MAJOR_VERSION > 0
  // Its own `delay` looks at the host's clock, whatever the system's is.
  const auto now = to.home_system().clock().now();
  caf::anon_mail(std::move(message)).schedule(now + delay).send(to);
#else
  caf::delayed_anon_send(to, delay, std::move(message));
#endif
}

namespace detail {

template <class To, class... Message>
concept takes = caf::response_type<typename To::signatures, Message...>::valid;

template <class To, class... Message>
inline constexpr bool lacks_key
  = !takes<To, Message...> && takes<To, std::string, Message...>;

/// Not defined. It gives a refused call its type, so that no more errors
/// follow.
template <class T>
T refused_call();

} // namespace detail

/// Sends a message and waits, without blocking, for the answer.
template <class Self, class To, class Timeout, class... Message>
auto ask(Self* self, const To& to, Timeout timeout, Message... message) {
  static_assert(!detail::lacks_key<To, Message...>,
                "inbox: a request to a durable actor starts with the actor's "
                "key: ask(self, handle, timeout, key, message)");
  if constexpr (detail::lacks_key<To, Message...>)
    return ask(self, to, timeout, std::string{}, std::move(message)...);
#if CAF_MAJOR_VERSION > 0
  else
    return self->mail(std::move(message)...).request(to, timeout);
#else
  else if constexpr ((detail::check_inspect<Message>() && ...))
    return self->request(to, timeout, std::move(message)...);
  else
    return detail::refused_call<decltype(self->request(to, timeout,
                                                       message...))>();
#endif
}

/// Calls `f(reason)` when `other` ends. One watch for each actor: 0.17 has a
/// single handler.
template <class Self, class Other, class F>
void on_down(Self* self, const Other& other, F f) {
#if CAF_MAJOR_VERSION > 0
  self->monitor(other, [f = std::move(f)](const caf::error& why) { f(why); });
#else
  self->set_down_handler([f = std::move(f)](caf::down_msg& m) { f(m.reason); });
  self->monitor(other);
#endif
}

/// A behavior that passes the reason of an exit message to `on_exit`, and does
/// not end by it. A `kill` still ends the actor.
template <class Behavior, class Self, class OnExit, class... Handlers>
Behavior trapping_exit([[maybe_unused]] Self* self, OnExit on_exit,
                       Handlers... handlers) {
  auto handler = [on_exit](caf::exit_msg& exit) {
    if (exit.reason != caf::none)
      on_exit(exit.reason);
  };
#if CAF_MAJOR_VERSION > 0
  return {std::move(handlers)..., std::move(handler)};
#else
  self->set_exit_handler(std::move(handler));
  return {std::move(handlers)...};
#endif
}

/// What went wrong, in CAF's words.
inline std::string render([[maybe_unused]] const caf::actor_system& in,
                          const caf::error& why) {
#if CAF_MAJOR_VERSION > 0
  return to_string(why);
#else
  return in.render(why);
#endif
}

/// The category and code of an error as text, without its context.
inline std::string error_kind(const caf::error& why) {
  if (why == caf::none)
    return {};
#if CAF_MAJOR_VERSION > 0
  const std::string category{caf::query_type_name(why.category())};
#else
  const auto category = to_string(why.category());
#endif
  return category + ":" + std::to_string(why.code());
}

/// The instant on the actor's steady clock; virtual in tests.
template <class Self>
std::chrono::steady_clock::time_point steady_now(Self* self) {
  return self->home_system().clock().now();
}

} // namespace inbox::actors
