#pragma once

// Reads from rows what a `claim_policy` needs to know of their jobs.

#include "inbox/claims/claim_policy.hpp"

namespace inbox::claims {

/// Where rows have a job's key and its place in the claim order.
struct position_columns {
  std::optional<std::size_t> key{};
  std::optional<std::size_t> priority{};
  std::optional<std::size_t> due{};
  std::optional<std::size_t> id{};

  static position_columns of_claim(const table& jobs);
  static position_columns of_scan(const table& jobs);
};

/// A job without a due time comes first.
turn_position position_of(value_view priority, value_view due, value_view id);

std::vector<key_jobs> group_by_key(const row_set& rows,
                                   const position_columns& columns);

/// The numbers of claimed rows, sorted by their positions.
std::vector<std::size_t> in_claim_order(const row_set& rows, const table& jobs);

/// How many claimed rows have a later priority than any turn was meant for.
std::size_t count_overtaking(const row_set& rows, const table& jobs,
                             std::span<const key_turn> turns);

/// Adds to `report` what this policy needs to know of claimed rows.
void describe_jobs(const row_set& rows, const position_columns& columns,
                   const claim_policy::settings& policy, claim_report& report);

} // namespace inbox::claims
