#pragma once

#include <cstdint>
#include <vector>

#include "inbox/statements/claim_start.hpp"
#include "inbox/statements/conditions.hpp"

namespace inbox::sql {

// What the claims of every database have in common.

/// Where in the claim order a claim begins.
enum class from : std::uint8_t {
  start,
  /// At the due time bound as `placeholder::meaning::low_water_mark`. Rows
  /// without a due time are claimed all the same.
  mark,
};

/// Writes the claim of at most so many rows.
using claim_writer = std::function<statement(std::uint32_t limit, from begin)>;

/// Whether claims may begin at a mark. It is a due time, and so it is of use
/// only where the claim order begins with the due time.
bool can_begin_at_mark(const table& t);

/// Whether all claims begin at a `claim_start`, as in the standard tables.
bool has_claim_start(const table& t);

/// The placeholder for a part of the `claim_start`, and what follows it.
fragment bound_mark(claim_start::part what, std::string_view cast = "",
                    std::size_t mark = 0);

/// Puts a claim for each of `claim_limits`. Where the claim order begins with
/// the due time there is a second text, which begins at a mark: it passes over
/// the index entries that earlier claims have left behind.
void put_claims(statement_set& to, const claim_writer& write);

/// The numbers of rows that have a claim of their own. There are few, so that
/// few texts are prepared: seven rows are a claim of five and one of two.
std::vector<std::uint32_t> claim_limits(const subscription& s);

/// The claim order: priority, due time, id (C-035).
std::vector<fragment> due_order(const table& t);

/// A time, bound when the table goes by the host's clock, and otherwise read
/// off the server's clock by `server`.
fragment by_clock(const table& t, placeholder::meaning host, fragment server);

/// The row's due time has come, and is not before the mark that a claim begins
/// at.
fragment has_come(const table& t, const fragment& now, from begin);

/// The row has no due time, or it has come. Empty where every row is due.
fragment is_due(const table& t, const fragment& now, from begin = from::start);

/// The attempt plus one. A missing attempt counts as that of a new row. The
/// largest attempt that the column holds stays, since a claim that fails there
/// would stop the queue.
/// @param has_room the condition under which the attempt may grow.
fragment next_attempt(const table& t, fragment has_room);

/// A look of the advisory form selects so many rows more than it wants, since
/// others may lock some of them before this session does.
inline constexpr std::uint32_t spare_rows = 8;

/// The conditions under which a row may still be taken once its key is locked.
/// @param is_due as the database compares times.
std::vector<fragment> claimable(const table& t, fragment is_due);

} // namespace inbox::sql
