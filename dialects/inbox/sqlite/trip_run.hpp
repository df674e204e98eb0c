#pragma once

#include "inbox/sql/batch_write.hpp"
#include "inbox/sqlite/claim_rows.hpp"
#include "inbox/sqlite/errors.hpp"
#include "inbox/sqlite/row_events.hpp"

namespace inbox::sqlite {

/// Carries out one trip: settlements, extensions and a claim in a single BEGIN
/// IMMEDIATE, each row with its own outcome. Made for one trip.
///
/// A statement that fails for one row leaves the others as they are. When
/// SQLite undoes the whole transaction, `sql::write_batch` decides what
/// follows.
///
/// Rows that are settled alike are written at once. When one of them is lost or
/// refused, the number of changed rows does not say which one. Everything is
/// then undone, and written again row by row.
class trip_run {
public:
  trip_run(open_file& in, prepared_queue& with, session_keys& keys,
           const trip& request, time_point now)
    : in_{in},
      with_{with},
      keys_{keys},
      events_{in, with},
      request_{request},
      now_{now},
      skips_delayed_{with.skips_delayed(std::chrono::steady_clock::now())} {}

  trip_result run();

  // The port of `sql::write_batch`. SQLite has one writer, and so no conflicts.

  expected<void> commit(const sql::row_batch& batch);
  static bool may_retry(const sql::row_batch&, const failure&) { return false; }
  static bool may_split(const sql::row_batch&, const failure& why) {
    return is_of_one_row(why);
  }
  static auto split(const sql::row_batch& batch) {
    return sql::parts_of(batch);
  }
  void report(const sql::row_batch& batch, settled::how went,
              const failure& why);

  // The steps of a run, for trips that share a transaction.

  /// Writes every part. @returns the failure that ended the transaction.
  expected<void> write() { return write(whole()); }

  /// Whether the transaction must not be committed: see `row_events`.
  bool has_odd_row() const noexcept { return events_.has_odd_row(); }

  /// The transaction is committed.
  trip_result written();

  /// Nothing of the transaction was written, and this may run again.
  void undone(const failure& why);

private:
  /// All parts of the trip. Its rows write their answers into `result_`.
  sql::row_batch whole();

  /// Finds out whether a row is due, without taking a lock.
  expected<bool> probe();

  /// Runs a select of the claim, and adds up its time.
  template <class Select>
  auto timed(Select select);
  void end_claim();

  expected<void> in_transaction(const sql::row_batch& batch);
  void committed();
  expected<void> write(const sql::row_batch& batch);
  expected<void> write(const sql::statement_batch& alike);
  expected<void> write(const sql::row_write& r);
  expected<void> claim(const claim_order& order);
  expected<void> acquire(const claim_order& order);

  /// Takes the rows of a claim. Those that have changed meanwhile, or may not
  /// be changed, are left out.
  expected<shared_rows> acquire(selected_rows found);
  expected<std::uint64_t> acquire_one(const bindings& row);

  /// Notes the failure of a row as its answer, unless the transaction has ended
  /// with it.
  expected<void> note(settled& into, failure why);

  bindings bound() const;
  const statement_set& set() const { return with_.set(); }
  bool is_leased() const { return set().description().kind() == form::lease; }

  open_file& in_;
  prepared_queue& with_;
  session_keys& keys_;
  row_events events_;
  const trip& request_;
  time_point now_;
  bool skips_delayed_;
  instant::duration read_time_{}; ///< of the claim's selects
  trip_result result_;
};

} // namespace inbox::sqlite
