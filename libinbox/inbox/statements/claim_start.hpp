#pragma once

#include <compare>
#include <limits>
#include <optional>
#include <string>
#include <vector>

#include "inbox/table/placeholder.hpp"
#include "inbox/values/value.hpp"

namespace inbox {

inline constexpr auto lowest_id = std::numeric_limits<std::int64_t>::min();

/// A place in the claim order of one priority. The default is its start.
struct claim_position {
  std::optional<time_point> due{};
  std::int64_t id = lowest_id;

  friend auto operator<=>(const claim_position&, const claim_position&)
    = default;
};

/// Claims skip the jobs of this priority that lie before the position.
struct priority_mark {
  std::int64_t priority = 0;
  claim_position position{};
};

/// A key that has an unfinished job below the floor.
struct old_key {
  std::string key;
  std::int64_t head = 0; ///< The key has no unfinished job with a lower id.

  friend bool operator==(const old_key&, const old_key&) = default;
};

/// Where the search for a key's oldest unfinished job may begin. Unlike a mark
/// it is exact: no open transaction can add a job below it.
struct key_floor {
  std::int64_t id = lowest_id;
  std::vector<old_key> old_keys{}; ///< the exceptions
};

/// Where the claims of a standard table begin, as the values of their
/// `placeholder::meaning::mark`. A priority without a mark is read from its
/// start. Immutable.
class claim_start {
public:
  static constexpr std::size_t max_marks = 10;

  enum class part : std::uint8_t {
    // Arrays as Postgres reads them.
    priorities,
    due_times,
    ids,
    old_keys,
    old_heads,
    floor,
    /// MySQL: 1 if claims look for priorities below the marks. That would walk
    /// the first mark's dead entries, so surveys do it while a mark is free.
    reads_first_gap,
    // Of one mark. The last mark is repeated up to `max_marks`.
    priority,
    due_time,
    id,
  };

  /// @param marks sorted by priority; at least one, and `max_marks` at most.
  explicit claim_start(const std::vector<priority_mark>& marks = {{}},
                       const key_floor& keys = {});

  static placeholder placeholder_for(part what, std::size_t mark = 0) noexcept;

  [[nodiscard]] value_view at(placeholder which) const noexcept {
    return values_[which.column].view();
  }
  [[nodiscard]] value_view at(part what) const noexcept {
    return at(placeholder_for(what));
  }

private:
  std::vector<value> values_;
};

} // namespace inbox
