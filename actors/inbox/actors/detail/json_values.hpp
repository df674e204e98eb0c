#pragma once

// The JSON form of each kind of field in an inspected type. It is a stored
// format. Each function reads if `Json` is const, and writes otherwise.

#include <chrono>
#include <cmath>
#include <ranges>
#include <stdexcept>
#include <variant>

#include <nlohmann/json.hpp>

#include "inbox/actors/detail/uri_text.hpp"

namespace caf {
class uri;
template <class T>
struct inspector_access; // defined only in 1.x
} // namespace caf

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

template <class T>
concept plain_value = requires(nlohmann::json json, T value) {
  json = value;
  json.get_to(value);
};

template <class T>
auto empty_element() {
  if constexpr (requires { typename T::mapped_type; })
    return std::pair<typename T::key_type, typename T::mapped_type>{};
  else
    return typename T::value_type{};
}

template <class T>
concept container_value = std::ranges::range<T> && requires(T values) {
  typename T::value_type;
  values.clear();
  values.insert(values.end(), empty_element<T>());
};

template <class T>
concept time_value = (is_instance<T, std::chrono::duration>)
                     || (is_instance<T, std::chrono::time_point>);

/// A standard tuple, pair, array or variant.
template <class T>
concept indexed_value = requires(T values) {
  std::get<0>(values);
};

template <class T>
concept has_other_form
  = plain_value<T> || container_value<T> || time_value<T> || indexed_value<T>;

template <class T>
concept has_inspector_access = requires {
  sizeof(caf::inspector_access<T>);
};

/// CAF prefers `inspector_access` to all else. Here it comes last, because the
/// other forms may already be stored for a type that has both.
template <class T>
concept accessed_value = has_inspector_access<T> && !has_other_form<T>;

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
  if (!value)
    return;
  convert_json(json, *value);
  // A type without fields would be null, and so read back as absent.
  if constexpr (!std::is_const_v<
                  Json> && std::is_empty_v<std::decay_t<decltype(*value)>>)
    if (json.is_null())
      json = Json::object();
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

/// A string.
template <class Json, class Uri>
void convert_uri(Json& json, Uri& value) {
  if constexpr (!std::is_const_v<Json>)
    json = uri_text(value);
  auto parsed = parse_uri<Uri>(json.template get<std::string>());
  if (!parsed)
    throw std::invalid_argument{"it is not a URI"};
  if constexpr (std::is_const_v<Json>)
    value = std::move(*parsed);
  else
    require_json(json == uri_text(*parsed),
                 "CAF would read the URI back as another one");
}

/// A type with `caf::optional_inspector_access`, stored like an optional.
template <class Traits, class Json, class T>
void convert_custom_optional(Json& json, T& value) {
  if constexpr (!std::is_const_v<Json>) {
    if (value)
      convert_json(json, Traits::deref_save(value));
  } else if (json.is_null()) {
    value.reset();
  } else {
    Traits::emplace(value);
    convert_json(json, Traits::deref_load(value));
  }
}

/// A type with `caf::variant_inspector_access`, stored like a variant.
template <class Traits, class Json, class T>
void convert_custom_variant(Json& json, T& value) {
  if constexpr (std::is_const_v<Json>) {
    auto assign = [&](auto& held) {
      // An empty config_value has itself as its alternative.
      if constexpr (!std::is_same_v<decltype(held), T&>)
        convert_json(json.at(1), held);
      Traits::assign(value, std::move(held));
    };
    std::size_t index = 0;
    convert_plain(json.at(0), index);
    require_json(index < std::size(Traits::allowed_types)
                   && Traits::load(Traits::allowed_types[index], assign),
                 "the variant has no such alternative");
  } else {
    json[0] = Traits::type_index(value);
    Traits::visit(
      [&json](auto&& held) {
        convert_json(json[1], held);
        return true;
      },
      value);
  }
}

template <class T>
concept custom_optional = requires {
  typename caf::inspector_access<T>::traits::container_type;
};

template <class T>
concept custom_variant = requires {
  caf::inspector_access<T>::traits::allowed_types;
};

template <class Json, class T>
void convert_json(Json& json, T& value) {
  json_inspector<Json> inspector{json};
  if constexpr (std::is_const_v<T>) // `inspect` needs a mutable reference
    convert_json(json, const_cast<std::remove_const_t<T>&>(value));
  else if constexpr (optional_value<T>)
    convert_optional(json, value);
  else if constexpr (std::is_same_v<T, caf::uri> && !plain_value<T>)
    convert_uri(json, value);
  else if constexpr (requires { inspect(inspector, value); }
                     || accessed_value<T>)
    inspector.run(value);
  else if constexpr (is_instance<T, std::variant>)
    convert_variant(json, value);
  else if constexpr (is_instance<T, std::chrono::duration>)
    convert_as(json, value, value.count());
  else if constexpr (is_instance<T, std::chrono::time_point>)
    convert_as(json, value, value.time_since_epoch());
  // NOLINTNEXTLINE(modernize-type-traits): `_v` is an error for other types.
  else if constexpr (requires { std::tuple_size<T>::value; })
    (void)std::apply(inspector, value);
  else if constexpr (container_value<
                       T> && !std::is_convertible_v<T, std::string_view>)
    convert_container(json, value);
  else if constexpr (!std::is_empty_v<T> || plain_value<T>) // else null
    convert_plain(json, value);
}

} // namespace inbox::detail
