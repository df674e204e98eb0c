#pragma once

#include "inbox/steps/steps.hpp"

namespace inbox {

/// A message whose sender may wait for a reply:
///
///   auto asked = co_await s.receive<inbox::request<charge>>("next",
///   "charges"); s.reply(asked, total += asked->cents);
///
/// A repeat of a request that has a reply is not received again.
template <class T>
struct request {
  T value{}; ///< the message
  /// Empty if the message has no key. Keep it in the workflow's state to reply
  /// after a restart.
  std::string key{};

  /// The message.
  const T* operator->() const noexcept { return &value; }
};

namespace detail {

template <class T>
inline constexpr bool is_request<request<T>> = true;

template <class T>
struct stored_value<request<T>> {
  static constexpr bool is_possible = stored_value<T>::is_possible;
  static request<T> read(const nlohmann::json& stored) {
    return {.value = stored_value<T>::read(stored)};
  }
};

} // namespace detail

} // namespace inbox
