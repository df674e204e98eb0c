#pragma once

#include "inbox/sql/claims.hpp"

namespace inbox::sql {

// What the claims of queues with `ordered_by_key` share on all databases.
//
// The oldest unfinished job of a key is its head. A claim takes only heads and
// jobs without a key, and finds them in two steps:
//
// 1. It checks the window: due jobs in claim order, a few for each job that it
//    may take.
// 2. If the window is full and had too few of them, it jumps from key to key
//    in the key index. The length of a key's backlog then costs nothing.
//
// A job that commits late can become the head while a later one runs. So in
// the lease form a claim skips the keys that have a lease, and claims run one
// at a time. The other forms lock the key.

/// Whether claims keep the order of each key.
bool is_ordered(const subscription& queue);

/// The same queue with plain claims.
subscription without_key_order(subscription queue);

/// The columns that sort the jobs of a key: the id, after created_at if the id
/// is not a number.
std::vector<const table_column*> age_columns(const table& jobs);

/// The columns of the key index: the group, the key and `age_columns`.
std::vector<table_column> key_columns(const table& jobs);

/// The columns of the index that finds running jobs. Empty without leases.
std::vector<table_column> running_columns(const table& jobs);

/// The size of the window for a claim of `limit` jobs.
std::uint32_t window_size(const subscription& queue, std::uint32_t limit);

/// Whether a claim looks for jobs without a key behind the window.
enum class keyless : std::uint8_t { skipped, included };

/// Writes the claim of at most so many jobs.
using key_claim_writer = std::function<statement(std::uint32_t limit, keyless)>;

/// Puts a claim for each of `claim_limits`. The standard table's key index
/// leaves out jobs without a key, so finding them takes a scan. There, the
/// marked claims skip that scan, and the claimer paces the others.
void put_key_claims(statement_set& set, const key_claim_writer& write);

/// The job has no key, or is the head of its key. For a select from the table
/// under its own name.
fragment is_first_of_key(const table& jobs);

/// ` FROM` the table.
fragment from_table(const table& jobs);

/// The parts of a claim that differ between databases.
struct key_terms {
  const table* jobs;
  const table_column* key = jobs->find(column_role::partition_key);
  fragment from_keys = from_table(*jobs); ///< ` FROM`, by the key index
  fragment from_due = from_table(*jobs);  ///< ` FROM`, by the claim index
  fragment is_due{};
  fragment is_free = not_leased(*jobs); ///< The job has no lease.
  fragment running_keys{};              ///< Selects the keys that have a lease.
  /// The job may be the head of `libinbox_key`.
  fragment has_key = expression(key, "$ = libinbox_key");
  bool names_window = false; ///< The statement has it as `inbox_window`.
};

/// The id as `libinbox_id` and the key as `libinbox_key`.
std::vector<fragment> id_and_key(const table& jobs);

/// Selects the keys of unfinished jobs for which `is_leased` holds.
fragment select_running_keys(const table& jobs, fragment is_leased);

/// Selects `columns` of the due jobs without a lease that meet `of_keys`, in
/// the given order. A LIMIT has to follow.
fragment select_free_jobs(const key_terms& terms, std::vector<fragment> columns,
                          fragment of_keys, std::vector<fragment> order);

/// Selects `columns` of the first unfinished job, by key and age, that meets
/// `of_keys`.
fragment select_head(const key_terms& terms, std::vector<fragment> columns,
                     fragment of_keys);

/// The conditions under which a head may be claimed.
std::vector<fragment> is_claimable_head(const key_terms& terms);

/// A row of the window, with the columns of `id_and_key`, may be claimed.
fragment is_claimable_in_window(const key_terms& terms);

/// Selects as `libinbox_id` what may run for each of `jobs`, which selects
/// `id_and_key`: the head of its key, or NULL while the key runs. A job without
/// a key stands for itself.
fragment select_heads_for(const key_terms& terms, fragment jobs);

/// Selects `id_and_key` of the jobs that may be claimed, in claim order,
/// wherever they are in the queue.
/// @param heads ` FROM` the heads of all keys, with the table's column names.
/// @param only_if must hold for the jobs without a key to be read.
fragment select_all_claimable(const key_terms& terms, fragment heads,
                              std::uint32_t limit, keyless others,
                              fragment only_if = {});

} // namespace inbox::sql
