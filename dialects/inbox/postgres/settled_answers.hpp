#pragma once

#include "inbox/postgres/session.hpp"
#include "inbox/sql/answers.hpp"
#include "inbox/sql/batch_write.hpp"

namespace inbox::postgres {

using sql::commit_unit;
using sql::each_alone;
using sql::gather;
using sql::row_write;
using sql::rows_in;
using sql::statement_batch;

/// A batch of `sql::write_batch`, with its last round trip.
struct sent_batch : sql::row_batch {
  segment steps{};
  segment_result came{};
  bool is_pending = false; ///< It was sent ahead, and `came` is not read yet.

  /// Runs these steps, unless building them failed. See `commit_result`.
  expected<void> send(session& on, expected<segment> built);
};

/// Reads the answers of a lease trip's rows from what the server sent back.
/// Made for one trip, and used by one thread.
class settled_answers : public sql::answers {
public:
  using sql::answers::answers;

  /// Answers the rows of a part that was done.
  /// @param at how many results come before those of the rows.
  void read(const commit_unit& p, const segment_result& came,
            std::size_t at = 0) const;

  /// Answers the rows of one statement, which gave back the ids that it met.
  void read(const statement_batch& g, const PGresult* result) const;
};

} // namespace inbox::postgres
