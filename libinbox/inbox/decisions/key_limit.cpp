#include "inbox/decisions/key_limit.hpp"

#include <algorithm>

namespace inbox {

namespace {

constexpr std::uint32_t most_permits = 10;

/// FNV-1a, since std::hash may differ from one build to the next.
class permit_hash {
public:
  permit_hash& add(std::string_view text) noexcept {
    for (const char c : text)
      add(static_cast<unsigned char>(c));
    return add(std::uint64_t{0x100}); // between two texts; no octet is this
  }
  permit_hash& add(std::uint64_t number) noexcept {
    hash_ = (hash_ ^ number) * 0x100000001b3;
    return *this;
  }
  /// As many bits as every kind of lock takes.
  std::int64_t get() const noexcept {
    return static_cast<std::int64_t>((hash_ ^ (hash_ >> 32)) >> 2);
  }

private:
  std::uint64_t hash_ = 0xcbf29ce484222325;
};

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
  permit_hash of_key;
  of_key.add(table);
  of_key.add(queue.group()).add(limit.setting).add(key);
  std::vector<std::int64_t> all;
  for (std::uint32_t i = 0; i < limit.permits; ++i)
    all.push_back(permit_hash{of_key}.add(i).get());
  return all;
}

} // namespace inbox
