#include "inbox/checks/clock_skew.hpp"

#include <algorithm>

namespace inbox {

expected<duration> measure_skew(connection& on, const clock_source& clock) {
  const auto before = clock();
  const auto there = on.clock();
  const auto after = clock();
  if (!there)
    return std::unexpected(there.error());
  return before + (after - before) / 2 - *there;
}

duration lease_for_skew(const subscription& queue, duration skew) {
  if (queue.settings.lease)
    return queue.lease();
  return std::clamp<duration>(
    std::chrono::ceil<std::chrono::seconds>(std::chrono::abs(skew) * 3),
    queue.lease(), 30s);
}

} // namespace inbox
