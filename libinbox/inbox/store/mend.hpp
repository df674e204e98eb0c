#pragma once

#include <functional>
#include <span>

#include "inbox/statements/mending.hpp"
#include "inbox/store/bulk_change.hpp"

namespace inbox {

class connection;
class dialect;

/// How rows are changed by hand.
struct mending_options {
  bool dry_run = false; ///< Tells how many would change, and changes none.
  /// Where rows are deleted, the instant since which they are old.
  time_point now = host_now();
  /// Told after each transaction how many rows have changed so far. It ends the
  /// work by answering false.
  std::function<bool(std::uint64_t rows)> goes_on{};
  /// Runs in each transaction, after it has changed these rows. May be empty.
  /// What it adds to `counted` joins `so_far` if the transaction commits.
  std::function<expected<void>(std::span<const value>,
                               const change_result& so_far,
                               change_result& counted)>
    before_commit{};
  /// What becomes of typed actors among the rows.
  enum class for_actors : std::uint8_t { change, change_and_count, keep };
  for_actors actors = for_actors::change;
  bool are_named = false; ///< The user has given each id.
};

using mended = change_result;

/// Changes rows of a queue by hand: dead letters go back, leases are taken off,
/// old rows are deleted, and waiting ones go to another queue. The calling
/// thread waits for the database.
///
/// Each transaction finds a few hundred rows, locks them and changes them, so
/// that none is settled or claimed meanwhile, and each is in exactly one place
/// at any time. Those of a transaction that the database refuses go in parts,
/// so that none stops the others. Rows that others have locked are passed over.
/// @param ids these alone; all of them when there are none.
/// @returns `errc::declaration` for a queue without dead letters and for two
///          queues that read the same rows, `errc::form_mismatch` for a lease
///          where there are none, `errc::missing_role` where nothing tells how
///          old a row is and for another group where there are none, and
///          `errc::schema` for a column of another table that has to be filled
///          and cannot.
expected<mended> mend(connection& on, const dialect& speaks, mending what,
                      std::span<const value> ids, const mending_options& how);

} // namespace inbox
