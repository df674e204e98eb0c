#pragma once

#include <deque>
#include <string_view>
#include <tuple>
#include <type_traits>

#include "inbox/delivery/client.hpp"
#include "inbox/delivery/transaction.hpp"

namespace inbox {

/// Where a handler's parameters behind its input come from. A service
/// specializes it for a type of its own:
///
///   template <>
///   struct inbox::argument_of<tenant> {
///     static inbox::expected<tenant> from(const inbox::context& about);
///   };
///
/// `from` answers the argument itself, a reference to it, or `expected`: its
/// failure ends the delivery as an exception of the handler does. It runs on
/// the handler's thread, just before the handler.
template <class T>
struct argument_of;

template <>
struct argument_of<context> {
  static context& from(context& about) noexcept { return about; }
};

template <>
struct argument_of<publisher> {
  static expected<publisher> from(const context& about);
  static expected<publisher> from(const stop_signal& asked);
};

/// A publisher that sends only these types. A handler that takes it, in place
/// of a `publisher`, has them listed in the service's AsyncAPI document.
template <published... Messages>
class publisher_of {
public:
  /// Made by the service, for each call.
  explicit publisher_of(publisher to) : publisher_{std::move(to)} {}

  /// Sends the value as `publisher` does.
  template <class T>
  expected<void> operator()(const T& value,
                            encoding as = encoding::json) const {
    static_assert((std::is_same_v<T, Messages> || ...),
                  "inbox::publisher_of: add the message's type to its list");
    return publisher_(value, as);
  }

private:
  publisher publisher_;
};

template <class... Messages>
struct argument_of<publisher_of<Messages...>> {
  static expected<publisher_of<Messages...>> from(const context& about) {
    return from(about.signal());
  }
  static expected<publisher_of<Messages...>> from(const stop_signal& asked) {
    return argument_of<publisher>::from(asked).transform(
      [](publisher to) { return publisher_of<Messages...>{std::move(to)}; });
  }
};

namespace detail {

/// Whether the header is included that says what a handler writes by.
template <class Db>
concept has_client = requires {
  sizeof(client_of<Db>);
};

} // namespace detail

template <detail::has_client Db>
struct argument_of<transaction<Db>> {
  /// Those of the last calls stay, so that one that somebody keeps can tell.
  static transaction<Db>& from(const context& about) {
    constexpr std::size_t remembered = 64;
    thread_local std::deque<transaction<Db>> all;
    if (all.size() == remembered)
      all.pop_front();
    return all.emplace_back(*about.client());
  }
};

/// Like a publisher, an argument that a handler of a batch takes, too.
template <detail::has_client Db>
struct argument_of<client<Db>> {
  static expected<client<Db>> from(const context& about) {
    return from(about.signal());
  }
  static expected<client<Db>> from(const stop_signal& asked) {
    return client_base::take(asked).transform(
      [](client_base on) { return client<Db>{std::move(on)}; });
  }
};

namespace detail {

/// Lives while the reply of a handler is sent. If the handler has its row's
/// transaction, a route into a table inserts there: the reply then commits with
/// the acknowledgement, and does not wait for the handler's own locks.
class reply_scope {
public:
  /// @param arguments the handler's, behind its input.
  template <class... Arguments>
  explicit reply_scope(const Arguments&... arguments)
    : before_{std::exchange(current, this)} {
    (join(arguments), ...);
  }
  ~reply_scope() { current = before_; }
  reply_scope(const reply_scope&) = delete;
  reply_scope& operator=(const reply_scope&) = delete;

  /// Null unless this thread sends a reply that has a transaction in `in`.
  static const reply_scope* within(const database* in) noexcept {
    const auto* scope = handler_scope::here();
    return current && current->insert && scope && scope->in() == in ? current
                                                                    : nullptr;
  }

  std::function<expected<void>(const subscription&, const new_row&,
                               time_point now)>
    insert;

private:
  template <class T>
  void join(const T&) {}
  template <class Db>
  void join(const transaction<Db>& in) {
    insert = [&in](const subscription& to, const new_row& row, time_point now) {
      return enqueue_many(in, to, {&row, 1}, now).transform([](const auto&) {});
    };
  }

  static inline thread_local const reply_scope* current = nullptr;
  const reply_scope* before_;
};

/// Where the argument for a parameter `P` comes from.
template <class P>
using source_of = argument_of<std::remove_cvref_t<P>>;

/// @tparam About what is known of the call: a `context`, or for a batch a
///         `const stop_signal`.
template <class P, class About>
concept has_source = requires(About& about) {
  source_of<P>::from(about);
}
&&(
  !std::is_same_v<
    std::remove_cvref_t<P>,
    context> || std::is_same_v<P, context&> || std::is_same_v<P, const context&>);

/// What a parameter `P` takes from its argument.
template <class P, class T>
P&& pass(T& argument) {
  if constexpr (requires { argument.error(); })
    return static_cast<P&&>(*argument);
  else
    return static_cast<P&&>(argument);
}

/// Why the argument is missing, unless an earlier one is.
template <class T>
void note_missing([[maybe_unused]] const T& argument,
                  [[maybe_unused]] std::optional<failure>& missing) {
  if constexpr (requires { argument.error(); })
    if (!argument && !missing)
      missing = argument.error();
}

/// Gives back what was lent for the call, which may change its answer.
template <class T>
void end_loan([[maybe_unused]] T& argument, [[maybe_unused]] handled& answer) {
  if constexpr (requires { argument.end_call(); })
    argument.end_call();
  else if constexpr (requires { argument->end(answer); })
    argument->end(answer);
}

/// The failure for the exception being handled: its text made printable and
/// cut off. Called within a catch clause.
failure exception_failure(errc code, std::string_view before);

/// The same as what came of a handler's call.
handled handler_threw();

/// Calls a handler with an argument for each parameter behind its input.
/// @param call takes them and answers `handled`.
template <class... P, class About, class Call>
handled call_with(std::type_identity<std::tuple<P...>>,
                  [[maybe_unused]] About& about, const Call& call) {
  // Called at once, since not every argument can be moved.
  return [&call](auto&&... arguments) -> handled {
    std::optional<failure> missing;
    (note_missing(arguments, missing), ...);
    if (missing)
      return std::unexpected(std::move(*missing));
    handled answer;
    try {
      answer = call(pass<P>(arguments)...);
    } catch (...) {
      answer = handler_threw();
    }
    (end_loan(arguments, answer), ...);
    return answer;
  }(source_of<P>::from(about)...);
}

template <class P, template <class> class Kind>
inline constexpr std::string_view database_of{};
template <class Db, template <class> class Kind>
inline constexpr std::string_view database_of<Kind<Db>, Kind> = Db::name;

/// How many of a handler's parameters are a `transaction`, or a `client`.
template <class P, template <class> class Kind>
inline constexpr std::size_t count_of = 0;
template <class... P, template <class> class Kind>
inline constexpr std::size_t
  count_of<std::tuple<P...>,
           Kind> = (std::size_t{0} + ...
                    + (database_of<std::remove_cvref_t<P>, Kind>.empty() ? 0
                                                                         : 1));

/// The database that a handler with these parameters takes one of; empty when
/// it takes none.
template <class P, template <class> class Kind>
inline constexpr std::string_view taken_from{};
template <class... P, template <class> class Kind>
inline constexpr std::string_view taken_from<std::tuple<P...>, Kind> = [] {
  std::string_view found;
  ((found = found.empty() ? database_of<std::remove_cvref_t<P>, Kind> : found),
   ...);
  return found;
}();

} // namespace detail

} // namespace inbox
