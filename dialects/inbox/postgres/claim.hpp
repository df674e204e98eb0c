#pragma once

#include "inbox/sql/claims.hpp"

namespace inbox::postgres {

// How Postgres claims rows. For this library's own use.

/// The present instant, by the clock that the table goes by.
sql::fragment now(const table& t);

/// The attempt plus one, up to the largest number that its column holds.
sql::fragment next_attempt(const inbox::dialect& speaks, const table& t);

/// The row has no due time, or it has come. Empty where every row is due.
sql::fragment is_due(const table& t);

/// The columns that a claim reads, with the values from before the claim.
std::vector<sql::fragment> before_claim(const table& t);

/// Selecting due rows can take two passes over them. Here is what ends each
/// pass, and what ends both of them together.
struct pass_ends {
  std::string each;
  std::string all;
};

/// Selects due rows in claim order. Those without a due time come first.
/// @param what is selected of each row.
/// @param names the same as it is called outside of a pass.
void due_rows(sql::writer& w, const table& t,
              const std::vector<sql::fragment>& what,
              const std::vector<sql::fragment>& names, const pass_ends& ends,
              sql::from begin);

/// Answers a row when a claim would find any, and locks none.
statement probe(const inbox::dialect& speaks, const table& t);

/// Takes rows by writing a lease into them. It fails on a row of a partition or
/// a child table; see `partitioned_claims`.
statement lease_claim(const inbox::dialect& speaks, const table& t,
                      std::uint32_t limit, sql::from begin);

/// A lease claim of the rows whose ids `locked` selects and locks.
/// @param is_by_key for a queue with `ordered_by_key`; see `claimed_by_key`.
statement lease_claim_of(const inbox::dialect& speaks, const table& t,
                         const sql::fragment& locked, bool is_by_key = false);

/// Whether `lease_claim` wrote it, and not a custom statement.
bool is_single_table_claim(const statement& claim);

/// A lease claim for a table that may have partitions or child tables.
statement partitioned_lease_claim(const inbox::dialect& speaks, const table& t,
                                  std::uint32_t limit, sql::from begin);

/// Takes rows by locking them in the transaction that is open.
statement row_lock_claim(const inbox::dialect& speaks, const table& t,
                         std::uint32_t limit, sql::from begin);

/// A `row_lock_claim` that begins after the bound id.
statement resumed_claim(const inbox::dialect& speaks, const table& t,
                        std::uint32_t limit);

/// Selects the first unfinished row of a FIFO group, if it is due and no row of
/// the group is in work.
void due_head(sql::writer& w, const table& t,
              const std::vector<sql::fragment>& what, std::string_view end);

/// Takes the turn of a FIFO group until the transaction ends, and waits for
/// nobody. A claim after it takes no row unless the turn was free.
statement guard(const inbox::dialect& speaks, const table& t);

/// Puts the statements of the advisory form: the select of candidates, and
/// those that lock a key, take its row and unlock the key.
void put_advisory(statement_set& to, const inbox::dialect& speaks);

/// A session of this database holds the row's key.
sql::fragment key_is_held(const table& t);

} // namespace inbox::postgres
