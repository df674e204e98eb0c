#pragma once

#include <optional>
#include <string>
#include <type_traits>

#include "inbox/json.hpp"

namespace inbox::detail {

template <class T>
concept json_convertible = requires(const T& given,
                                    const nlohmann::json& stored) {
  nlohmann::json(given);
  stored.template get<T>();
};

/// An error in a step's record or in a reply, as `error_result` writes it.
nlohmann::json write_failure(const failure& why);
failure read_failure(const nlohmann::json& stored);

/// How a step's value is stored. A type's own conversion takes precedence.
template <class T>
struct stored_value {
  static constexpr bool is_possible = json_convertible<T>;
  static nlohmann::json write(const T& given) { return nlohmann::json(given); }
  static T read(const nlohmann::json& stored) { return stored.get<T>(); }
};

template <>
struct stored_value<void> {
  static constexpr bool is_possible = true;
};

/// An array of no or one element, since the value itself may be null.
template <class T>
requires(
  !json_convertible<std::optional<T>>) struct stored_value<std::optional<T>> {
  static constexpr bool is_possible = stored_value<T>::is_possible;
  static nlohmann::json write(const std::optional<T>& given) {
    auto stored = nlohmann::json::array();
    if (given)
      stored.push_back(stored_value<T>::write(*given));
    return stored;
  }
  static std::optional<T> read(const nlohmann::json& stored) {
    if (stored == nlohmann::json::array())
      return std::nullopt;
    return std::optional<T>{std::in_place, stored_value<T>::read(stored.at(0))};
  }
};

template <class T>
requires(!json_convertible<expected<T>>) struct stored_value<expected<T>> {
  static constexpr bool is_possible = stored_value<T>::is_possible;
  static nlohmann::json write(const expected<T>& given) {
    if (!given)
      return write_failure(given.error());
    if constexpr (std::is_void_v<T>)
      return {{"value", nullptr}};
    else
      return {{"value", stored_value<T>::write(*given)}};
  }
  static expected<T> read(const nlohmann::json& stored) {
    if (stored.contains("error"))
      return std::unexpected(read_failure(stored));
    if constexpr (std::is_void_v<T>)
      return {};
    else
      return expected<T>{std::in_place,
                         stored_value<T>::read(stored.at("value"))};
  }
};

/// A job as `job_queue` stores it. Throws if that is not possible.
template <class Job>
std::string to_payload(const Job& job) {
  if constexpr (std::is_convertible_v<
                  const Job&,
                  std::string_view> && !std::is_same_v<Job, nlohmann::json>)
    return std::string{std::string_view{job}};
  else
    return nlohmann::json(job).dump();
}

} // namespace inbox::detail
