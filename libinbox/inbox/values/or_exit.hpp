#pragma once

#include <cstdio>
#include <cstdlib>
#include <type_traits>

#include "inbox/values/error.hpp"

namespace inbox {

/// Returns the value of `result`. On an error, prints it to standard error and
/// ends the process with exit code 1, without running any destructor. Meant for
/// `main` in small programs.
template <class T>
T or_exit(expected<T> result) {
  if (!result) {
    std::fputs((result.error().to_string() + '\n').c_str(), stderr);
    std::fflush(nullptr);
    // std::exit would destroy static objects that a service's threads use.
    std::_Exit(EXIT_FAILURE);
  }
  if constexpr (!std::is_void_v<T>)
    return std::move(*result);
}

} // namespace inbox
