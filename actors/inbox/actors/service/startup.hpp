#pragma once

#include <vector>

#include "inbox/actors/sessions/pool_watches.hpp"

namespace inbox::actors {

/// Names the queue and its table in a refusal.
std::unexpected<failure> in_queue(failure why, const subscription& queue);

/// Builds a subscription's statements.
/// @returns the refusal of `check` or of the dialect, naming the subscription.
expected<shared_statements> build_statements(const dialect& speaks,
                                             const subscription& queue);

/// Refuses a queue that one of `earlier` serves already (C-110).
expected<void> check_unique(const std::vector<shared_statements>& earlier,
                            const subscription& queue);

/// What the first session found out.
struct start_report {
  duration clock_skew{}; ///< host minus database
  /// What an operator should change, a sentence each.
  std::vector<std::string> notes{};
};

/// Looks at the queues' tables, prepares every statement on an open session and
/// compares the clocks; runs on that session's thread, before anything is
/// claimed.
/// @param queues built anew where the tables say more than their description.
/// @param reads_rows false limits the checks of a queue to the catalog.
/// @returns `errc::schema`, also for a table that would lose a row or run one
///          twice, or `errc::clock_skew` when the clocks differ by more than a
///          third of a lease.
expected<start_report>
check_on(connection& on, const dialect& speaks, pool_watches& watches,
         std::vector<shared_statements>& queues, const clock_source& clock,
         const std::function<bool(const subscription&)>& reads_rows);

} // namespace inbox::actors
