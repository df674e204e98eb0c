#pragma once

#include "inbox/mysql/claim_indexes.hpp"
#include "inbox/sql/claims.hpp"

namespace inbox::mysql {

// How MySQL and MariaDB claim rows. For this library's own use.

/// The present instant, by the clock that the table goes by.
sql::fragment now(const table& t);

/// The attempt plus one, up to the largest number that its column holds.
sql::fragment next_attempt(const table& t);

/// The row has no due time, or it has come. Empty where every row is due.
sql::fragment is_due(const table& t);

/// In a standard table, the job is not before the mark of its priority. Empty
/// for other tables.
/// @param marks how many are used. Higher priorities are read from their start.
sql::fragment is_from_marks(const table& t,
                            std::size_t marks = claim_start::max_marks);

/// The columns that a claim reads, of a row that was free or whose lease had
/// ended.
std::vector<sql::fragment> before_claim(const table& t);

/// ` FROM` the table, walking this index unless its name is empty.
sql::fragment from_index(const table& t, std::string_view index);

/// Locks and reads free jobs in claim order, and skips those that others have
/// locked.
/// @param is_ready what else a job has to meet.
/// @param is_in_range limits the part of the index that is read; may be empty.
statement lock_free_jobs(const inbox::dialect& speaks, const table& t,
                         const claim_indexes& indexes,
                         std::vector<sql::fragment> is_ready,
                         const sql::fragment& is_in_range,
                         const sql::fragment& limit);

/// Locks and reads the first unfinished row of a FIFO group, if it is due and
/// no row of the group is in work.
statement head_claim(const inbox::dialect& speaks, const table& t,
                     std::string_view index);

/// A claim that begins after the bound id, for `claim_order::after`.
statement resumed_claim(const inbox::dialect& speaks, const table& t,
                        std::uint32_t limit, std::string_view index);

/// Takes the turn of a FIFO group for the session, and gives it back. Each
/// answers 1 when it did, and waits for nobody. With `ordered_by_key` the turn
/// is that of the queue's claims, and the first waits for up to a second.
std::vector<statement> guard(const inbox::dialect& speaks,
                             const subscription& queue);

/// Puts the claims, and the statements that take the rows they select.
void put_claims(statement_set& to, const inbox::dialect& speaks,
                const claim_indexes& indexes);

/// The same for the advisory form, with the statements that lock and unlock a
/// key.
void put_advisory(statement_set& to, const inbox::dialect& speaks,
                  std::string_view index);

/// What a claim in the advisory form selects of each candidate.
std::vector<sql::fragment> id_and_lock_key(const table& t);

/// No session holds the row's key. Empty with a custom lock statement.
sql::fragment key_is_free(const table& t);

/// A session of this server holds the row's key.
sql::fragment key_is_held(const table& t);

} // namespace inbox::mysql
