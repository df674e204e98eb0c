#pragma once

#include <chrono>

namespace inbox::test {

/// Where virtual time begins.
inline constexpr std::chrono::steady_clock::time_point start{
  std::chrono::hours{1}};

} // namespace inbox::test
