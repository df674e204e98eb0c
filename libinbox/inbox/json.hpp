#pragma once

// JSON by nlohmann_json, for handlers that take it, for structs read from it
// and for columns of it. In a header of its own, since it takes longer to
// compile than all the rest of a service.

#include <concepts>
#include <exception>
#include <string>
#include <utility>

#include <nlohmann/json.hpp>

#include "inbox/delivery/handler_adapt.hpp"
#include "inbox/describe/column.hpp"
#include "inbox/values/detail/json_depth.hpp"

namespace inbox {

namespace detail {

template <class T>
concept json_readable = requires(const nlohmann::json& json) {
  { json.template get<T>() } -> std::same_as<T>;
};

/// Reads the payload as its header "content-type" says, or as JSON.
expected<nlohmann::json> parse_payload(const delivery& d);

outgoing write_message(std::string_view name, const nlohmann::json& value,
                       encoding as);

} // namespace detail

/// Any other input of a handler is read from the JSON payload.
template <class T>
struct input_of {
  static_assert(detail::json_readable<T>,
                "inbox: a handler's input must be std::span<const std::byte>, "
                "std::string_view, std::string, inbox::row, a described "
                "struct, or a type that nlohmann_json reads: give it a "
                "from_json function");

  /// @returns `errc::undecodable`.
  static expected<T> read(const delivery& d) {
    auto json = detail::parse_payload(d);
    if (!json)
      return std::unexpected(std::move(json).error());
    try {
      return json->template get<T>();
    } catch (...) {
      return std::unexpected(detail::exception_failure(
        errc::undecodable, "cannot decode the payload: "));
    }
  }
};

/// All headers of a delivery as a type that nlohmann_json reads from an object
/// of texts; a handler takes it behind its input. For one header, see `header`.
template <class T>
struct headers_as {
  T value; ///< the headers
};

template <class T>
struct argument_of<headers_as<T>> {
  /// @returns `errc::undecodable`.
  static expected<headers_as<T>> from(const context& about) {
    const auto& all = about.headers();
    if (!all)
      return std::unexpected(all.error());
    try {
      return headers_as<T>{nlohmann::json(*all).template get<T>()};
    } catch (...) {
      return std::unexpected(detail::exception_failure(
        errc::undecodable, "cannot decode the headers: "));
    }
  }
};

/// A value that is sent is written by nlohmann_json: give its type a to_json
/// function.
template <class T>
struct output_of {
  static_assert(std::is_constructible_v<nlohmann::json, const T&>,
                "inbox: a message's type needs a to_json function");

  /// @returns `errc::wrong_type` when it cannot be written.
  static expected<outgoing> write(const T& value, encoding as) {
    try {
      return detail::write_message(inbox_message(std::type_identity<T>{}),
                                   nlohmann::json(value), as);
    } catch (...) {
      return std::unexpected(detail::exception_failure(
        errc::wrong_type, "cannot serialize the message: "));
    }
  }
};

/// A JSON column as a C++ type nlohmann_json reads and writes:
///
///   template <>
///   struct inbox::column<mailer::address>
///     : inbox::json_column<mailer::address> {};
template <class T>
struct json_column {
  static constexpr auto type = column_type::json;

  static expected<void> read(const value_view& from, T& into) {
    const auto text = from.as_text();
    if (!text)
      return refuse_value(from, "JSON");
    if (detail::is_json_too_deep(*text))
      return refuse(errc::wrong_type, detail::too_deep_message("the value"));
    const auto parsed = nlohmann::json::parse(*text, nullptr, false);
    if (parsed.is_discarded())
      return refuse_value(from, "JSON, which this is not");
    // A type's own from_json reports a misfit by throwing.
    try {
      parsed.get_to(into);
    } catch (const std::exception& misfit) {
      return refuse(errc::wrong_type, misfit.what());
    }
    return {};
  }

  static expected<value> write(const T& from) {
    try {
      return value::json(nlohmann::json(from).dump());
    } catch (const std::exception& misfit) {
      return refuse(errc::wrong_type, misfit.what());
    }
  }
};

/// Any JSON.
template <>
struct column<nlohmann::json> : json_column<nlohmann::json> {};

} // namespace inbox
