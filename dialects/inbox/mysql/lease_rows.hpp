#pragma once

#include "inbox/mysql/session.hpp"
#include "inbox/sql/answers.hpp"

namespace inbox::mysql {

/// Writes rows of the lease form and gives each its answer. Made for one trip,
/// and used by one thread.
class lease_rows {
public:
  lease_rows(session& on, prepared_queue& with, time_point now);

  /// Whether a row is settled by one statement, which may commit by itself.
  bool is_one_statement(const sql::row_write& r) const;

  /// Writes a batch. When one of its rows fails, that is noted as the row's
  /// answer, and the others are tried without it.
  /// @pre a transaction is open.
  /// @returns the failure that ended the transaction.
  expected<void> write(const sql::statement_batch& g);

  /// Writes a batch without trying rows again.
  /// @returns the first failure, which is not noted anywhere.
  expected<void> write_once(const sql::statement_batch& g);

  const sql::answers& answers() const noexcept { return answers_; }

private:
  template <class Steps>
  expected<void> all_or_none(Steps steps);
  expected<std::vector<value_view>> locked_among(const sql::statement_batch& g);
  expected<void> write_locked(const sql::statement_batch& g,
                              const std::vector<value_view>& ids);
  expected<void> write_all(const statement& s, const sql::statement_batch& g,
                           const std::vector<value_view>& ids);
  expected<void> write_guarded(const sql::statement_batch& g,
                               const std::vector<value_view>& ids);
  expected<void> write_each(const sql::statement_batch& g);
  expected<void> write_at_once(const sql::statement_batch& g,
                               const statement& s,
                               const std::vector<value_view>& ids);
  expected<answer> run(const statement& s, const sql::statement_batch& g,
                       const std::vector<value_view>& ids);

  session& on_;
  prepared_queue& with_;
  const statement_set& set_;
  time_point now_;
  time_point lease_end_;
  sql::answers answers_;
  /// The rows that a statement answered last. Ids refer to them.
  shared_rows returned_;
};

/// Whether the event only finds the rows that are held, and waits for no lock.
inline bool is_lease_check(event what) noexcept {
  return what == event::try_lock || what == event::peek;
}

/// Runs such events, with one statement for the rows of each token.
/// @returns for each row whether it was found.
expected<std::vector<bool>> check_leases(session& on,
                                         const shared_statements& statements,
                                         std::span<const settlement> rows,
                                         time_point now);

} // namespace inbox::mysql
