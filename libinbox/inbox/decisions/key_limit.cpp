#include "inbox/decisions/key_limit.hpp"

#include <algorithm>

#include "inbox/values/stable_hash.hpp"

namespace inbox {

namespace {

constexpr std::uint32_t most_permits = 10;

} // namespace

key_limit at_once(std::uint32_t most) noexcept {
  return {"most_at_once", most, {}};
}

key_limit begun_within(duration minute, std::uint32_t most) noexcept {
  auto permits = std::min(most, most_permits);
  while (most % permits != 0)
    --permits;
  return {"most_a_minute", permits, minute * permits / most};
}

std::vector<std::int64_t> permits_of(std::string_view table,
                                     const subscription& queue,
                                     const key_limit& limit,
                                     std::string_view key) {
  stable_hash of_key;
  // No byte is 0x100, so it keeps the texts apart.
  for (const auto text :
       {table, std::string_view{queue.group()}, limit.setting, key})
    of_key.add_bytes(text).add_unit(0x100);
  std::vector<std::int64_t> all;
  for (std::uint32_t i = 0; i < limit.permits; ++i) {
    const auto hash = stable_hash{of_key}.add_unit(i).number();
    // As many bits as every kind of lock takes.
    all.push_back(static_cast<std::int64_t>((hash ^ (hash >> 32)) >> 2));
  }
  return all;
}

} // namespace inbox
