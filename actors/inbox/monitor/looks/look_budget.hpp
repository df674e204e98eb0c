#pragma once

#include <algorithm>
#include <cmath>
#include <vector>

#include "inbox/values/cost_pace.hpp"

namespace inbox::actors {

/// When each of several looks at a database is due. Together they take a
/// hundredth of the time at most, by the rule of `cost_pace`, and none comes
/// more often than every two seconds. Its interval grows with the square root
/// of the time that it took, so that quick ones come often beside a slow one.
/// Not thread-safe.
class look_budget {
public:
  /// All of them are due.
  explicit look_budget(std::size_t looks) : looks_(looks) {}

  /// Adds one that is due.
  void add() { looks_.emplace_back(); }

  /// The one that is due first.
  std::size_t next() const noexcept {
    const auto first = std::ranges::min_element(looks_, {}, &look::due);
    return static_cast<std::size_t>(first - looks_.begin());
  }

  instant due(std::size_t which) const noexcept { return looks_[which].due; }

  void end(std::size_t which, instant begun, instant now) noexcept {
    looks_[which].weight = root(now - begun);
    looks_[which].rest = least;
    double all = 0;
    for (const auto& l : looks_)
      all += l.weight;
    const std::chrono::duration<double> cost{looks_[which].weight * all};
    put_off(which, now, std::chrono::duration_cast<instant::duration>(cost));
  }

  /// It was refused, or broken off. Whatever was wrong may be over soon; if
  /// not, a minute between two tries keeps the server's log short, and one that
  /// always takes too long is paced by its cost.
  void fail(std::size_t which, instant begun, instant now) noexcept {
    auto& rest = looks_[which].rest;
    put_off(which, now, now - begun);
    rest = std::min<instant::duration>(2 * rest, 1min);
  }

private:
  static constexpr auto least = 2s;

  struct look {
    instant due{};
    double weight = 0; ///< the root of the seconds that it took last
    instant::duration rest = least; ///< after the next failure
    cost_pace pace{100, 15min};
  };

  void put_off(std::size_t which, instant now,
               instant::duration cost) noexcept {
    auto& one = looks_[which];
    one.pace.on_run(cost, now);
    one.due = now + std::max<instant::duration>(one.rest, one.pace.pause());
  }

  static double root(instant::duration took) noexcept {
    return std::sqrt(std::chrono::duration<double>{took}.count());
  }

  std::vector<look> looks_;
};

} // namespace inbox::actors
