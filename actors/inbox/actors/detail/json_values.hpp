#pragma once

// The JSON form of each kind of field in an inspected type. It is a stored
// format. Each function reads if `Json` is const, and writes otherwise.

#include <chrono>
#include <cmath>
#include <ranges>
#include <stdexcept>
#include <variant>

#include <nlohmann/json.hpp>

namespace inbox::detail {

template <class Json>
class json_inspector;

template <class Json, class T>
void convert_json(Json& json, T& value);

template <class T, template <class...> class Template>
inline constexpr bool is_instance = false;
template <template <class...> class Template, class... Arguments>
inline constexpr bool is_instance<Template<Arguments...>, Template> = true;

/// `std::optional` or `caf::optional`.
template <class T>
concept optional_value = requires(T optional) {
  optional.value_or(*optional);
};

inline void require_json(bool holds, const char* problem) {
  if (!holds)
    throw std::invalid_argument{problem};
}

template <class Json, class T>
void convert_plain(Json& json, T& value) {
  if constexpr (std::is_const_v<Json>)
    json.get_to(value);
  else
    json = value;
  if constexpr (std::is_floating_point_v<T>)
    require_json(std::isfinite(value), "the number is not finite");
  else if constexpr (std::is_integral_v<T> && std::is_const_v<Json>)
    require_json(json == value && (json > 0.0) == (Json(value) > 0.0),
                 "the number does not fit its type");
}

/// Converts a value in the form of another, from which it can be constructed.
template <class Json, class T, class Stored>
void convert_as(Json& json, T& value, Stored stored) {
  convert_json(json, stored);
  if constexpr (std::is_const_v<Json>)
    value = T(std::move(stored));
}

template <class Json, class T>
void convert_optional(Json& json, T& value) {
  if constexpr (std::is_const_v<Json>)
    value = json.is_null() ? T{} : T{std::decay_t<decltype(*value)>{}};
  if (value)
    convert_json(json, *value);
}

/// An array of the alternative's index and its value.
template <std::size_t Index = 0, class Json, class T>
void convert_variant(Json& json, T& value) {
  if constexpr (!std::is_const_v<Json>) {
    json[0] = value.index();
    std::visit([&json](auto& held) { convert_json(json[1], held); }, value);
  } else if constexpr (Index == std::variant_size_v<T>) {
    require_json(false, "the variant has no such alternative");
  } else if (json.at(0) == Index) {
    convert_json(json.at(1), value.template emplace<Index>());
  } else {
    convert_variant<Index + 1>(json, value);
  }
}

template <class T>
auto empty_element() {
  if constexpr (requires { typename T::mapped_type; })
    return std::pair<typename T::key_type, typename T::mapped_type>{};
  else
    return typename T::value_type{};
}

/// An array. The elements of a map are pairs.
template <class Json, class T>
void convert_container(Json& json, T& values) {
  if constexpr (std::is_const_v<Json>) {
    require_json(json.is_array(), "expected an array");
    values.clear();
    for (const auto& stored : json) {
      auto element = empty_element<T>();
      convert_json(stored, element);
      values.insert(values.end(), std::move(element));
    }
  } else {
    json = Json::array();
    for (const auto& element : std::as_const(values))
      convert_json(json.emplace_back(), element);
  }
}

template <class Json, class T>
void convert_json(Json& json, T& value) {
  json_inspector<Json> inspector{json};
  if constexpr (std::is_const_v<T>) // `inspect` needs a mutable reference
    convert_json(json, const_cast<std::remove_const_t<T>&>(value));
  else if constexpr (optional_value<T>)
    convert_optional(json, value);
  else if constexpr (requires { inspect(inspector, value); })
    inspector.run(value);
  else if constexpr (is_instance<T, std::variant>)
    convert_variant(json, value);
  else if constexpr (is_instance<T, std::chrono::duration>)
    convert_as(json, value, value.count());
  else if constexpr (is_instance<T, std::chrono::time_point>)
    convert_as(json, value, value.time_since_epoch());
  else if constexpr (requires { std::tuple_size<T>::value; })
    (void)std::apply(inspector, value);
  else if constexpr (
    std::ranges::range<
      T> && !std::is_convertible_v<T, std::string_view> && !std::is_array_v<T>)
    convert_container(json, value);
  else
    convert_plain(json, value);
}

} // namespace inbox::detail
