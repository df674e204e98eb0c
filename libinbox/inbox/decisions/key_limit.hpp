#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "inbox/table/subscription.hpp"

namespace inbox {

/// At most so many rows of one key, told by permits: a row needs one to begin.
struct key_limit {
  std::string_view setting;  ///< that asks for it
  std::uint32_t permits = 1; ///< of each key
  /// How long a row has its permit, from its start on; zero: until its handler
  /// ends.
  duration kept{};
};

/// That many rows of a key run at the same time.
key_limit at_once(std::uint32_t most) noexcept;

/// That many rows of a key begin within any `minute`. A permit that is kept for
/// a sixth of it is as good as six that are kept for all of it, and so there
/// are ten for a key at most: the largest number that divides `most`.
key_limit begun_within(duration minute, std::uint32_t most) noexcept;

/// The numbers of the locks that are a key's permits: the same in every process
/// that names table and group alike. Should two keys share a number, their rows
/// only wait for each other.
/// @param table its name in lock names.
std::vector<std::int64_t> permits_of(std::string_view table,
                                     const subscription& queue,
                                     const key_limit& limit,
                                     std::string_view key);

} // namespace inbox
