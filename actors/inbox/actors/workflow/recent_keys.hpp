#pragma once

#include <deque>
#include <map>
#include <string>
#include <unordered_map>

#include "inbox/values/time.hpp"

namespace inbox::actors {

/// Finds the most frequent keys of the last minute in bounded memory, with a
/// Misra-Gries summary for each five seconds. A count is too low by up to a
/// hundredth of the total, and sampled under load. No I/O, and no clock.
class recent_keys {
public:
  void add(const std::string& key, std::uint64_t count, instant now);

  /// The sum of the counts for each second, over the last five to ten.
  [[nodiscard]] double rate(instant now) const;
  /// Up to ten keys with their counts.
  [[nodiscard]] std::map<std::string, std::uint64_t> busiest(instant now) const;

private:
  struct period {
    instant start{};
    std::uint64_t total = 0;
    std::unordered_map<std::string, std::uint64_t> counts{};
  };

  std::deque<period> periods_; ///< the oldest first
  std::uint64_t draw_ = 0;     ///< of a linear congruential generator
};

} // namespace inbox::actors
