#pragma once

// What inboxctl and the web UI check before they search, or change matches.

#include "inbox/admin/admin.hpp"

namespace inbox::detail {

/// What a front end calls the ends of a period, for error messages.
struct period_names {
  std::string_view from;
  std::string_view until;
};

/// Refuses a period that no job can match.
[[nodiscard]] expected<void> check_period(const search_options& search,
                                          period_names names);

/// Refuses to change the unfinished matches of a period without an end, which
/// include every job that is due in the future.
[[nodiscard]] expected<void> check_period_ends(const search_options& search,
                                               period_names names);

/// The matches of a search, in their order.
struct separated_matches {
  std::vector<value> jobs;
  std::vector<value> actors; ///< A cancel would remove their states.
};

/// Separates typed actors from the matches that a change may remove.
[[nodiscard]] expected<separated_matches>
separate_actors(admin& api, const subscription& queue, std::vector<value> ids);

} // namespace inbox::detail
