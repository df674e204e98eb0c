#pragma once

#include "inbox/statements/statement_set.hpp"
#include "postgres_link.hpp"
#include "scenario.hpp"

namespace bench {

/// A raw loop over libpq: what it runs, how often at once.
struct pg_loop {
  std::string url;
  inbox::shared_statements statements;
  std::uint32_t connections = 1;
  std::uint32_t rows = 1; ///< Of one claim.
  /// Instead of the library's.
  std::optional<inbox::statement> claim{};
  std::optional<inbox::statement> ack{};
};

// Bare loops, without policies, time-outs, extensions or anything else a
// service has. Their statements are the library's unless they say otherwise.

/// Claim in one trip and commit, settle the batch in the next.
inbox::expected<void> lease_batch(const pg_loop&, stopwatch&, tally&);

/// The last batch's settlement and the next claim in one trip and one commit.
inbox::expected<void> lease_fused_any(const pg_loop&, stopwatch&, tally&);

/// The same where a claim begins at the first row of the last one, but every
/// 64th, which looks at all rows.
inbox::expected<void> lease_fused_any_mark(const pg_loop&, stopwatch&, tally&);

/// `lease_fused_any` for one group after another, each connection one at a
/// time.
inbox::expected<void> lease_fused_groups(const pg_loop&,
                                         const std::vector<std::string>& groups,
                                         stopwatch&, tally&);

/// Claims that delete: the ceiling, at most once. @pre `claim` is
/// `delete_rows`.
inbox::expected<void> ctek(const pg_loop&, stopwatch&, tally&);

/// A settlement that joins with arrays of ids and of tokens; the token of the
/// batch stands for each.
inbox::statement ack_by_unnest();

/// A claim of that many rows that deletes them.
inbox::statement delete_rows(std::uint32_t rows);

/// A claim of that many rows that locks them, and the end of them all.
inbox::statement lock_rows(std::uint32_t rows);
inbox::statement delete_locked();

/// BEGIN, claim, settle, COMMIT: four trips and one commit.
inbox::expected<void> row_lock(const pg_loop&, stopwatch&, tally&);

/// Settle, COMMIT, BEGIN and the next claim in one trip.
inbox::expected<void> row_lock_pipe1(const pg_loop&, stopwatch&, tally&);

/// The same, and in between a row is added in the transaction: two trips.
inbox::expected<void> row_lock_with_notes(const pg_loop&, stopwatch&, tally&);
/// The same with what a handler has: its insert lies in a savepoint, so that a
/// failure can be settled without it.
inbox::expected<void> row_lock_as_handler(const pg_loop&, stopwatch&, tally&);
inline constexpr std::string_view insert_note
  = "INSERT INTO inbox_bench_notes VALUES ($1)";

/// Lock a due row's key, take the row, delete it and unlock: four trips and two
/// commits for each.
inbox::expected<void> advisory(pg_loop, stopwatch&, tally&);

} // namespace bench
