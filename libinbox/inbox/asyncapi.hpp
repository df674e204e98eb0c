#pragma once

#include <optional>
#include <ranges>
#include <span>
#include <string>
#include <string_view>

#include "inbox/delivery/context.hpp"
#include "inbox/describe/text.hpp"
#include "inbox/table/subscription.hpp"

namespace inbox {

/// What a service is called in a document about it.
struct service_title {
  std::string name = "service";  ///< its name
  std::string version = "1.0.0"; ///< the service's own
};

/// A queue that is served, and what its handler's type says.
struct documented_queue {
  const subscription& of;          ///< the queue, as it is served
  std::string_view schema{};       ///< JSON Schema of what it takes
  std::string_view replies{};      ///< the name of the messages it answers
  std::string_view reply_schema{}; ///< theirs
  std::span<const message_type> sends{}; ///< what its handler publishes
};

/// The queues of a service as an AsyncAPI 3 document, in JSON. What is inbox's
/// own stands under `x-inbox`; messages whose schema nobody has told are listed
/// under `x-inbox-without-schema`.
/// @param database as `database::description`, which holds no credentials.
std::string to_asyncapi(const service_title& title, std::string_view database,
                        std::span<const documented_queue> queues);

namespace detail {

/// Writes the JSON Schema of members into a buffer; without one, only counts.
struct schema_writer {
  char* out = nullptr;
  std::size_t size = 0;

  constexpr schema_writer& put(std::string_view text) {
    for (const auto c : text) {
      if (out)
        out[size] = c;
      ++size;
    }
    return *this;
  }

  /// @tparam Owner the struct being described, which may contain itself.
  template <class T, class Owner>
  constexpr schema_writer& type() {
    if constexpr (std::is_same_v<T, Owner>)
      return put(R"({"type":"object"})");
    else if constexpr (requires { inbox_schema(std::type_identity<T>{}); })
      return put(inbox_schema(std::type_identity<T>{}));
    else if constexpr (std::is_same_v<T, bool>)
      return put(R"({"type":"boolean"})");
    else if constexpr (std::is_integral_v<T>)
      return put(R"({"type":"integer"})");
    else if constexpr (std::is_floating_point_v<T>)
      return put(R"({"type":"number"})");
    else if constexpr (std::is_same_v<T, std::string>)
      return put(R"({"type":"string"})");
    else if constexpr (requires { typename T::value_type; })
      return container<T, typename T::value_type, Owner>();
    else
      return put("{}");
  }

  template <class T, class Item, class Owner>
  constexpr schema_writer& container() {
    if constexpr (std::is_same_v<T, std::optional<Item>>)
      return put(R"({"anyOf":[)")
        .type<Item, Owner>()
        .put(R"(,{"type":"null"}]})");
    else if constexpr (requires {
                         typename T::mapped_type;
                         requires std::is_same_v<typename T::key_type,
                                                 std::string>;
                       })
      return put(R"({"type":"object","additionalProperties":)")
        .type<typename T::mapped_type, Owner>()
        .put("}");
    // A JSON value is a range of itself, and other strings are ranges, too.
    else if constexpr (
      std::ranges::range<
        T> && !std::is_same_v<T, Item> && !requires(const T& text) {
        text.compare(text);
      })
      return put(R"({"type":"array","items":)").type<Item, Owner>().put("}");
    else
      return put("{}");
  }

  template <auto Member>
  consteval void member(bool is_first) {
    using of = member_of<decltype(Member)>;
    put(is_first ? "\"" : ",\"").put(field_name<Member>()).put("\":");
    type<std::remove_cv_t<typename of::type>, typename of::owner>();
  }
};

template <auto... Members>
consteval std::size_t put_schema(char* out) {
  schema_writer writer{out};
  const auto begin = writer.put(R"({"type":"object","properties":{)").size;
  (writer.member<Members>(writer.size == begin), ...);
  return writer.put("}}").size;
}

template <auto... Members>
consteval auto schema_text() {
  text<put_schema<Members...>(nullptr) + 1> made;
  put_schema<Members...>(made.octets);
  return made;
}

template <auto... Members>
inline constexpr auto schema_bytes = schema_text<Members...>();

} // namespace detail

/// The JSON Schema of an object with these members, derived from their names
/// and types:
///
///   consteval std::string_view inbox_schema(std::type_identity<order>) {
///     return inbox::json_schema<&order::number, &order::lines>;
///   }
///
/// It knows numbers, `bool`, `std::string`, `std::optional`, containers and
/// types that have an `inbox_schema`. Any other type allows any JSON value.
template <auto... Members>
requires(detail::field<Members>&&...) inline constexpr std::string_view
  json_schema = detail::schema_bytes<Members...>.view();

} // namespace inbox
