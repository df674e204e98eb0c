#pragma once

#include <map>

#include "inbox/mysql/prepared_queue.hpp"
#include "inbox/sql/conflict_retries.hpp"
#include "inbox/sql/keyed_trip.hpp"

namespace inbox::mysql {

/// What a trip needs of its connection. Used by one thread.
struct session {
  static constexpr sql::conflict_policy conflicts{5, 1ms, 3ms};

  link on;
  std::map<shared_statements, prepared_queue> queues{};
  std::minstd_rand random{std::random_device{}()};
  std::vector<sql::keyed_row> keyed{}; ///< rows whose keys it has locked
  bool has_turn = false;              ///< of the FIFO group that it claims from
  inbox::connection* owner = nullptr; ///< lent to the table's functions
  bool previews_claim = false; ///< `run` reads a claim's rows without locks

  /// What is known of a queue. The server is asked now if it is not known yet.
  expected<prepared_queue*> queue_of(const shared_statements& statements);
  /// Lets the server be asked again.
  void forget(const shared_statements& statements) { queues.erase(statements); }
  /// Forgets what is known of a queue when its claim failed because the table
  /// has changed.
  /// @returns the same result.
  trip_result forget_if_changed(const trip& request, trip_result result);

  /// Runs a statement with these values. It is prepared again when the server
  /// has forgotten it.
  /// @param counts the column of a claim's result that counts attempts.
  expected<answer> run(const statement& s, const bindings& with,
                       const std::optional<count_column>& counts = {});
};

using conflict_retries = sql::conflict_retries<session>;

/// Runs the statements of a claim by key that are needed.
/// @returns the rows of the statement that found most.
expected<answer> run_key_claim(session& on, const key_claim& claim,
                               const bindings& values,
                               const std::optional<count_column>& counts,
                               bool skips_keyless = false);

/// Gives the turn of a FIFO group back, once the transaction that claimed is
/// over, and nothing is in work by it.
void end_turn(session& on, const statement_set& set);

/// Locks and reads the rows of a claim in the open transaction. In the lease
/// form it also writes their lease. From a FIFO group the session has to have
/// its turn, which it takes here and keeps until `end_turn`.
expected<claimed_rows> claim_rows(session& on, prepared_queue& with,
                                  const claim_order& order, time_point now);

/// Keeps or undoes what a handler wrote in the open transaction.
/// @returns `errc::conflict` when the server has undone all of it before, and
///          the row is as it was.
expected<void> end_handler(link& on, event what);

/// Writes an event of a row in the open transaction.
/// @returns whether the row was still held; true when there is nothing to write
///          about it.
expected<bool> write_row(session& on, prepared_queue& with, const settlement& s,
                         time_point now);

/// Reads the rows whose ids a claim took, one after the other.
expected<claimed_rows> fetch_rows(session& on, prepared_queue& with,
                                  time_point now, claimed_rows taken);

/// Runs a trip of the lease form. @pre its statements are of that form.
trip_result run_lease(session& on, const trip& request, time_point now);

/// Whether the event only finds the rows that are held, and waits for no lock.
inline bool is_lease_check(event what) noexcept {
  return what == event::try_lock || what == event::peek;
}

/// Runs such events, with one statement for the rows of each token.
/// @returns for each row whether it was found.
expected<std::vector<bool>> check_leases(session& on, const trip& request,
                                         std::span<const settlement> rows,
                                         time_point now);

/// Runs a trip of the row lock form.
trip_result run_row_lock(session& on, const trip& request, time_point now);

/// Runs a trip of the advisory form.
trip_result run_advisory(session& on, const trip& request, time_point now);

} // namespace inbox::mysql
