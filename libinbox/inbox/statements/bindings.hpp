#pragma once

#include <optional>
#include <span>

#include "inbox/statements/driver.hpp"

namespace inbox {

class claim_start;

/// What the types of a table's own columns can hold.
struct column_bounds {
  /// Due times are rounded up to a multiple of this. A time column keeps so
  /// many digits behind the second, and the server would round or cut off the
  /// others: a row could become due too early (B24).
  duration due_step{1};
  std::int64_t most_attempt = 0; ///< the largest attempt
};

/// The `due_step` of a column that keeps so many digits behind the second. Any
/// number outside 0 to 5 stands for all six.
duration step_of(std::int64_t digits) noexcept;

/// The values that one run of a statement binds. They outlive the run.
struct bindings {
  const subscription& of;
  time_point now;
  time_point lease_end{}; ///< what a claim or an extension writes
  std::uint32_t limit = 1;
  std::optional<time_point> since{}; ///< the mark that a claim begins at
  /// The ids of the rows; one id for a statement that takes one row.
  std::span<const value_view> ids{};
  /// What the rows must still hold. Null for a claim, and where a session holds
  /// the rows.
  const token* held = nullptr;
  duration delay{};         ///< of a delayed retry
  std::string_view error{}; ///< why the delivery failed; empty becomes NULL
  std::string_view key{};   ///< the key to lock or to unlock
  column_bounds bounds{};
  const claim_start* start = nullptr;      ///< null is the start of the table
  std::optional<time_point> due_horizon{}; ///< by default beyond any time zone
  std::span<const value> turn{};           ///< see `values_of_turn`
  const std::string* skipped = nullptr;    ///< see `claim_order::skipped`
};

/// The value of a placeholder, which means the same on every database. Ids are
/// not answered here, since each database binds many of them in its own way.
/// @returns nothing when `with` has no such value.
std::optional<value_view> value_of(placeholder::meaning what,
                                   const bindings& with) noexcept;
std::optional<value_view> value_of(placeholder what,
                                   const bindings& with) noexcept;

/// Runs a statement about a queue outside its claims and settlements.
/// @param ids the first is bound as `id`; each `ids` placeholder takes the
/// next.
expected<execution> execute(connection& link, const statement& what,
                            const subscription& queue,
                            std::span<const value> ids = {},
                            time_point now = host_now());

} // namespace inbox
