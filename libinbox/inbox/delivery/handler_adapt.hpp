#pragma once

#include <concepts>
#include <cstddef>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <tuple>
#include <type_traits>
#include <utility>

#include <nlohmann/json_fwd.hpp>

#include "inbox/delivery/argument.hpp"
#include "inbox/delivery/batch.hpp"
#include "inbox/delivery/signature.hpp"
#include "inbox/describe/row.hpp"

namespace inbox {

namespace detail {

/// Shared, so that a handler that owns what cannot be copied will do.
template <class F>
auto share_function(F f) {
  if constexpr (std::is_pointer_v<F>)
    return f;
  else
    return std::make_shared<F>(std::move(f));
}

const row& row_of(const delivery& d) noexcept;

/// A parameter that can bind to a value lent for the call: by value, by const
/// reference or by rvalue reference.
template <class P>
inline constexpr bool is_lendable
  = !std::is_lvalue_reference_v<
      P> || std::is_const_v<std::remove_reference_t<P>>;

/// Whether every parameter behind the input can be provided.
template <class P, class About>
inline constexpr bool has_arguments = false;
template <class Input, class... More, class About>
inline constexpr bool has_arguments<std::tuple<Input, More...>,
                                    About> = (has_source<More, About> && ...);

} // namespace detail

/// How a handler's input is made from a delivery. What has no specialization
/// is read from the JSON payload, by what "inbox/json.hpp" defines.
template <class T>
struct input_of;

template <>
struct input_of<std::span<const std::byte>> {
  static expected<std::span<const std::byte>> read(const delivery& d);
};

template <>
struct input_of<std::string_view> {
  static expected<std::string_view> read(const delivery& d);
};

template <>
struct input_of<std::string> {
  static expected<std::string> read(const delivery& d);
};

template <>
struct input_of<row> {
  static expected<row> read(const delivery& d);
};

/// A described struct is the row itself.
template <described T>
struct input_of<T> {
  static expected<T> read(const delivery& d) {
    auto read = read_row<T>(detail::row_of(d));
    if (!read)
      return refuse(errc::undecodable, read.error().message());
    return read;
  }
};

namespace detail {

template <class T>
consteval bool check_input() {
  constexpr bool is_known = requires {
    sizeof(input_of<T>);
  };
  static_assert(is_known, "inbox: a handler that takes JSON, or a struct read "
                          "from it, needs #include \"inbox/json.hpp\"");
  return is_known;
}

/// Whether a handler may answer so beside an outcome: by a message, or by one
/// of the two.
template <class Answer>
inline constexpr bool is_reply = published<Answer>;
template <class T>
inline constexpr bool is_reply<std::expected<T, outcome>> = published<T>;

/// The JSON Schema that a type tells by a function in its namespace, as
/// `inbox_message` tells its name; empty without one.
template <class T>
consteval std::string_view schema_of() {
  if constexpr (requires { inbox_schema(std::type_identity<T>{}); })
    return inbox_schema(std::type_identity<T>{});
  else
    return {};
}

template <class Answer>
struct reply_of {
  using type = Answer;
};
template <class T>
struct reply_of<std::expected<T, outcome>> {
  using type = T;
};

/// The message types that a parameter can send.
template <class P>
struct sent_by {
  using type = list<>;
};
template <class... Messages>
struct sent_by<publisher_of<Messages...>> {
  using type = list<Messages...>;
};
template <class... P>
struct sent_by<std::tuple<P...>>
  : joined<typename sent_by<std::remove_cvref_t<P>>::type...> {};

template <class Messages>
inline constexpr std::array<message_type, 0> message_types{};
template <class... T>
inline constexpr std::array<message_type, sizeof...(T)>
  message_types<list<T...>>{
    message_type{inbox_message(std::type_identity<T>{}), schema_of<T>()}...};

template <class Input, class Answer, class Parameters>
consteval handler_types types_of() {
  handler_types types{schema_of<Input>()};
  types.sends = message_types<typename sent_by<Parameters>::type>;
  if constexpr (is_reply<Answer>) {
    using reply = typename reply_of<Answer>::type;
    types.replies = inbox_message(std::type_identity<reply>{});
    types.reply_schema = schema_of<reply>();
  }
  return types;
}

/// Sends the message. One that cannot be sent fails the delivery, which comes
/// back then.
template <published T>
handled reply(const context& about, const T& value) {
  const auto sent = argument_of<publisher>::from(about).and_then(
    [&value](const publisher& out) { return out(value); });
  if (sent)
    return ack();
  return refuse(errc::handler_failed,
                "the reply was not sent: " + sent.error().to_string());
}

template <class T>
handled reply(const context& about, const std::expected<T, outcome>& answer) {
  return answer ? reply(about, *answer) : handled{answer.error()};
}

/// A function behind the call of `handler`; `adapt` checked its signature.
template <class F>
class adapted {
public:
  using call = call_of<F>;
  using parameter = std::tuple_element_t<0, typename call::parameters>;
  using input = std::remove_cvref_t<parameter>;

  explicit adapted(F f) : f_{share_function(std::move(f))} {}

  handled operator()(const delivery& d, context& about) const {
    auto read = input_of<input>::read(d);
    if (!read)
      return std::unexpected(std::move(read).error());
    try {
      return call_with(further_of<F>{}, about, [&](auto&&... more) {
        const auto run = [&]() -> decltype(auto) {
          return (*f_)(static_cast<parameter&&>(*read),
                       std::forward<decltype(more)>(more)...);
        };
        return answer_of(about, run, more...);
      });
    } catch (...) {
      return handler_threw();
    }
  }

private:
  template <class Call, class... More>
  static handled answer_of([[maybe_unused]] const context& about, Call run,
                           [[maybe_unused]] const More&... more) {
    if constexpr (std::is_void_v<typename call::answer>) {
      return run(), ack();
    } else if constexpr (is_reply<typename call::answer>) {
      const auto answer = run();
      const reply_scope scope{more...};
      return reply(about, answer);
    } else {
      return run();
    }
  }

  decltype(share_function(std::declval<F>())) f_;
};

template <class P>
inline constexpr bool is_batch = false;
template <class T, class... More>
inline constexpr bool is_batch<std::tuple<batch<T>&, More...>> = true;

template <class F>
concept takes_batch
  = has_one_signature<F> && is_batch<typename call_of<F>::parameters>;

template <class T, class... More>
T batch_value(std::type_identity<std::tuple<batch<T>&, More...>>);

/// A function of a batch behind the call of `batch_handler`.
template <class F>
class adapted_batch {
public:
  using input = decltype(batch_value(
    std::type_identity<typename call_of<F>::parameters>{}));

  explicit adapted_batch(F f) : f_{std::make_shared<F>(std::move(f))} {}

  std::vector<handled>
  operator()(std::span<const std::shared_ptr<const delivery>> rows,
             const std::shared_ptr<const stop_signal>& signal) const {
    std::vector<handled> answers(rows.size(), handled{ack()});
    std::vector<std::size_t> places;
    std::vector<batch_item<input>> items;
    for (std::size_t i = 0; i < rows.size(); ++i)
      if (auto read = input_of<input>::read(*rows[i])) {
        places.push_back(i);
        items.emplace_back(*rows[i], signal, std::move(*read));
      } else {
        answers[i] = std::unexpected(std::move(read).error());
      }
    if (!items.empty())
      run(batch<input>{std::move(items), signal}, *signal, places, answers);
    return answers;
  }

private:
  void run(batch<input> rows, const stop_signal& asked,
           const std::vector<std::size_t>& places,
           std::vector<handled>& answers) const {
    const auto went = call_with(further_of<F>{}, asked, [&](auto&&... more) {
      (*f_)(rows, std::forward<decltype(more)>(more)...);
      return handled{ack()};
    });
    for (std::size_t i = 0; i < places.size(); ++i)
      answers[places[i]] = went ? handled{rows[i].answer()} : went;
  }

  std::shared_ptr<F> f_;
};

} // namespace detail

/// Adapts a function of `inbox::batch<T>&`: it is given up to
/// `subscription_settings::batch` rows in one call and answers each through its
/// item. Behind the batch it may take a `client<Db>&` and a `const publisher&`.
/// A row that does not decode is left out and settled by policy; an exception
/// fails every row of the call. It is called by several threads at once.
template <detail::takes_batch F>
batch_handler adapt(F f) {
  using parameters = typename detail::call_of<F>::parameters;
  constexpr bool takes_rows
    = detail::has_arguments<
        parameters,
        const stop_signal> && detail::count_of<parameters, client> < 2;
  static_assert(std::is_void_v<typename detail::call_of<F>::answer>,
                "inbox: a handler of inbox::batch sets outcomes on its items "
                "and returns void");
  static_assert(takes_rows, "inbox: a handler of inbox::batch takes nothing "
                            "else but one inbox::client<Db>& and const "
                            "inbox::publisher&");
  if constexpr (takes_rows
                && detail::check_input<
                  typename detail::adapted_batch<F>::input>())
    return {detail::adapted_batch<F>{std::move(f)},
            detail::taken_from<parameters, client>,
            detail::types_of<typename detail::adapted_batch<F>::input, void,
                             parameters>()};
}

/// Adapts a function to `handler`. Its first parameter is the input:
/// `std::span<const std::byte>`, `std::string_view` or `const std::string&`
/// for the raw payload, `const row&` or a described struct for the row, or a
/// type nlohmann_json reads from the JSON payload. Behind it come, in any
/// order, `context&`, `transaction<Db>&`, `client<Db>&`, `const publisher&` and
/// what `argument_of` provides. It answers `outcome`, or nothing, which means
/// `ack`, or a `published` value, which is sent first. An input that
/// does not decode is `errc::undecodable`, an exception `errc::handler_failed`.
/// What is lent is valid until the function returns; it is called by several
/// threads at once.
template <class F>
handler adapt(F f) {
  if constexpr (!detail::has_one_signature<F>) {
    static_assert(detail::has_one_signature<F>,
                  "inbox: a handler must be a function with one signature: "
                  "name the types of a lambda's parameters, and wrap an "
                  "overloaded function in a lambda");
  } else {
    using call = detail::call_of<F>;
    using parameters = typename call::parameters;
    constexpr bool takes_input
      = detail::has_arguments<
          parameters, context> && detail::count_of<parameters, client> < 2;
    using answer = typename call::answer;
    constexpr bool replies = detail::is_reply<answer>;
    constexpr bool answers
      = std::is_void_v<answer> || std::is_same_v<answer, outcome> || replies;
    constexpr auto writes_in = detail::taken_from<parameters, transaction>;
    static_assert(
      takes_input,
      "inbox: a handler takes its input and then, in any order, "
      "inbox::context&, inbox::transaction<Db>&, one inbox::client<Db>& "
      "and const inbox::publisher&, or types that have an inbox::argument_of; "
      "what a database lends needs its #include, as of "
      "\"inbox/postgres/transaction.hpp\"");
    static_assert(
      answers,
      "inbox: a handler returns inbox::outcome, void, a value whose type has "
      "an inbox_message, or std::expected of that value and inbox::outcome");
    if constexpr (takes_input && answers) {
      using input = std::tuple_element_t<0, parameters>;
      static_assert(detail::is_lendable<input>,
                    "inbox: a handler takes its input by value or by const "
                    "reference");
      if constexpr (
        detail::is_lendable<
          input> && detail::check_input<std::remove_cvref_t<input>>())
        return handler{
          detail::adapted<F>{std::move(f)},
          {writes_in, detail::taken_from<parameters, client>},
          detail::types_of<std::remove_cvref_t<input>, answer, parameters>()};
    }
  }
}

} // namespace inbox
