#pragma once

#include "inbox/postgres/session.hpp"
#include "inbox/postgres/settled_answers.hpp"

namespace inbox::postgres {

/// Settles rows of the lease form by statements of the service's own, which do
/// not check who holds a row. So the rows are first seen to be held, and stay
/// locked until the end (C-158). This takes two round trips. Made for one trip,
/// and used by one thread.
class guarded_settlements {
public:
  guarded_settlements(session& on, const statement_set& set, time_point now,
                      const settled_answers& answers)
    : on_{on}, set_{set}, now_{now}, answers_{answers}, retries_{on} {}

  /// Gives each row its answer. When the database refuses the rows together,
  /// each is tried alone.
  void run(std::vector<row_write> rows);

  // The port of `sql::write_batch`.

  struct guarded_batch : sent_batch {
    std::optional<commit_unit> held{}; ///< The rows that passed the guard.
  };

  expected<void> commit(guarded_batch& batch);
  bool may_retry(const sent_batch& batch, const failure&) {
    return retries_.allow(batch.steps, batch.came);
  }
  bool may_split(const sent_batch&, const failure& why) {
    return !on_.on.is_lost()
           && (why.code() != errc::busy || on_.lock_limit.empty());
  }
  static auto split(const guarded_batch& batch) { return sql::parts_of(batch); }
  void report(const guarded_batch& batch, settled::how went,
              const failure& why);

private:
  expected<segment> look(const commit_unit& rows);
  expected<segment> end(const commit_unit& held);

  session& on_;
  const statement_set& set_;
  time_point now_;
  const settled_answers& answers_;
  conflict_retries retries_;
};

} // namespace inbox::postgres
