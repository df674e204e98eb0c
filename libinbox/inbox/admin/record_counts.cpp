#include "inbox/admin/record_counts.hpp"

#include <algorithm>

namespace inbox {

namespace {

std::uint64_t number_at(const row_set& answer, std::size_t column) {
  return static_cast<std::uint64_t>(
    answer.at(0, column).as_integer().value_or(0));
}

/// @param born a time or, from SQLite, a Julian day.
std::optional<double> age_of(const value_view& born, time_point now) {
  constexpr double epoch = 2440587.5; // of 1970, as a Julian day
  const std::chrono::duration<double> until = now.time_since_epoch();
  std::optional<double> since;
  if (const auto day = born.as_real())
    since = (*day - epoch) * 86400;
  else if (const auto at = born.as_time())
    since = std::chrono::duration<double>{at->time_since_epoch()}.count();
  if (!since)
    return std::nullopt;
  return std::max(0.0, until.count() - *since);
}

} // namespace

record_counts record_counts::read(const row_set& answer, time_point now) {
  const auto processed = number_at(answer, 1);
  return {number_at(answer, 0) - processed, processed,
          age_of(answer.at(0, 2), now)};
}

} // namespace inbox
