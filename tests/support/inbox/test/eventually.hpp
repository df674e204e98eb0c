#pragma once

#include <algorithm>
#include <chrono>
#include <thread>

namespace inbox::test {

/// The pause between two checks of a condition. Most checks are queries, so it
/// grows with the wait, which it makes at most an eighth longer.
inline std::chrono::nanoseconds pause_after(std::chrono::nanoseconds waited) {
  using namespace std::chrono_literals;
  return std::clamp<std::chrono::nanoseconds>(waited / 8, 2ms, 50ms);
}

/// Waits until something is true that nothing tells of by itself.
/// @returns whether it became true in time.
template <class F>
bool eventually(F is_true,
                std::chrono::milliseconds at_most = std::chrono::minutes{1}) {
  const auto start = std::chrono::steady_clock::now();
  while (!is_true()) {
    const auto waited = std::chrono::steady_clock::now() - start;
    if (waited >= at_most)
      return false;
    std::this_thread::sleep_for(pause_after(waited));
  }
  return true;
}

} // namespace inbox::test
