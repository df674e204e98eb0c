#pragma once

#include <stdexcept>

#include "inbox/values/error.hpp"

namespace inbox {

/// Marks what the library throws if a handler's result or effect is not valid.
/// Another try would give the same, so an actor's message fails at once.
struct is_permanent {};

template <class Error = std::runtime_error>
struct permanent_error : Error, is_permanent {
  using Error::Error;
};

template <class T>
T valid_or_throw(expected<T> result) {
  if (!result)
    throw permanent_error<>{result.error().message()};
  if constexpr (!std::is_void_v<T>)
    return std::move(*result);
}

} // namespace inbox
