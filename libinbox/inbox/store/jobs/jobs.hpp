#pragma once

// Statements on the jobs' own table, for workflows and for operators. Lists of
// ids are at most one part of `in_chunks`, unless stated otherwise.

#include "inbox/store/executor.hpp"

namespace inbox::store {

/// Fails if the table cannot be read.
expected<void> probe_table(const executor& tables);

/// Whether the queue has an unfinished job with this id.
expected<bool> is_unfinished(const executor& tables, const value& id);

/// The id of the queue's unfinished job with this unique key; no row without
/// one.
expected<std::vector<row>> read_key_holder(const executor& tables,
                                           const value& unique_key);

/// Those of the ids that name an unfinished job, in any queue.
expected<std::vector<row>> read_unfinished_ids(const executor& tables,
                                               std::span<const value> ids);

/// The run id, last error and key of a job of the queue; no row without one.
expected<std::vector<row>> read_job(const executor& tables, const value& id);

/// The key that a waiting job holds back; nothing unless it has one and its
/// queue is ordered by key.
expected<std::optional<std::string>> read_held_back_key(const executor& tables,
                                                        const value& id);

/// The ids of the queue's first 1,000 unfinished jobs with this key.
expected<std::vector<row>> read_ids_of_key(const executor& tables,
                                           const std::string& key);

/// Ids and run ids of the queue's first 200 jobs that no timer will wake.
/// @param only the id of the one job that is asked for; NULL for all.
expected<std::vector<row>> read_parked(const executor& tables,
                                       const value& only = {});

/// The id, run id, due time, parent, status and last error of each job, and
/// whether it is unfinished and has a result, as 0 or 1.
expected<std::vector<row>> read_states(const executor& tables,
                                       std::span<const value> ids);

/// Sets a column of any number of jobs, each to its own value.
expected<void> set_column(const executor& tables, column_role role,
                          std::span<const value> ids,
                          std::span<const value> values);

/// Gives any number of jobs their proposed run id, unless they have one.
/// @returns the run id of each job; empty for a job that does not exist.
expected<std::vector<std::string>> start_runs(const executor& tables,
                                              std::span<const value> ids,
                                              std::span<const value> proposed);

/// Returns whether that attempt still holds the lease, and if so locks the row.
/// Extensions move the lease's end, so the attempt stands for the token.
expected<bool> lock_if_held(const executor& tables, const value& id,
                            std::string_view run_id, std::int64_t attempt,
                            time_point now);

/// When the last of the dead letters in the queue's own table died, if that is
/// stored.
expected<std::optional<time_point>> read_last_death(const executor& tables);

/// Whether the queue has a job that waits or runs.
expected<bool> has_unfinished(const executor& tables);

/// Lowers the priority value of any number of jobs by one.
expected<void> raise_priority(const executor& tables,
                              std::span<const value> ids);

/// Gives a job a new payload and, unless that is nothing, a new stored attempt.
expected<void> restart_job(const executor& tables, const value& id,
                           const std::string& payload,
                           std::optional<std::int64_t> attempt);

expected<void> set_headers(const executor& tables, const value& id,
                           const std::string& json);

expected<std::string> read_payload(const executor& tables, const value& id);

/// Locks the row of an unfinished job until the transaction ends.
/// @returns whether there is one. @pre the table has a run id or a parent.
expected<bool> lock_unfinished(const executor& tables, const value& id);

expected<void> set_due_time(const executor& tables, const value& id,
                            time_point due);

/// Locks those of the queue's jobs that are not claimed and have no run, no
/// parent and no sender to tell. Skips locked rows.
/// @pre they lie in a standard table.
expected<std::vector<value>> lock_plain_jobs(const executor& tables,
                                             std::span<const value> ids);

/// Cancels those of the jobs that are not claimed and have no run, and tells
/// their parents. @pre they lie in a standard table.
expected<void> cancel_unclaimed(write_batch& batch, std::span<const value> ids);

/// How many of the newest `rows` meet a condition on one column. The names are
/// quoted; without a `key` any rows are read.
expected<std::uint64_t> count_newest(const executor& tables,
                                     const std::string& column,
                                     const std::string& key, std::size_t rows,
                                     const std::string& condition);

/// Delays the job that a claim would take first, until that time.
/// @returns whether there was one. @pre the table has due times.
expected<bool> delay_first_due(const executor& tables, time_point now,
                               time_point until);

/// Deletes up to 1,000 rows of a table whose created_at lies before that time.
/// @returns how many it found.
expected<std::size_t> delete_older(const executor& tables, time_point before);

/// The id, key, due time, creation time and lease end of the queue's next
/// `size` unfinished jobs. If there are that many, those among the table's
/// newest `size` rows follow, which may repeat some.
expected<std::vector<row>> sample_jobs(const executor& tables,
                                       std::size_t size);

} // namespace inbox::store
