#pragma once

#include "inbox/sql/inspect.hpp"

namespace inbox::sql {

/// The statement for `admin_query::kind::scan_jobs`.
/// @returns `errc::missing_role` if the table has no column for a condition.
expected<statement> scan_statement(const inspection& queue,
                                   const admin_query& query);

/// The statement for `admin_query::kind::preview_jobs`.
statement preview_statement(inspection queue, const admin_query& query);

/// The statement for `admin_query::kind::make_due`.
/// @returns `errc::missing_role` if the table has no due times.
expected<statement> make_due_statement(const inspection& queue);

// The parts of ordinary lists that a search uses. inspect.cpp defines them.

/// The job has this state. @pre it is neither `processed` nor `dead`.
fragment is_in_state(const inspection& queue, job_state wanted);

/// The job is finished, and is not a dead letter. Empty if the table deletes
/// finished jobs.
fragment was_processed(const table& jobs);

/// The job is a dead letter in the queue's own table.
fragment is_dead_here(const table& jobs);

/// Lists the jobs or dead letters that meet `queue.after`, in any order, with
/// the columns of a list and then `more`.
statement list_with_columns(const inspection& queue, bool dead_letters,
                            const std::vector<fragment>& more);

} // namespace inbox::sql
