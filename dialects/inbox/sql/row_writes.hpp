#pragma once

#include <vector>

#include "inbox/statements/bindings.hpp"

namespace inbox::sql {

/// A row to write, and the place of its answer.
struct row_write {
  event what = event::ack;
  value_view id;
  const token* held = nullptr;
  duration delay{};
  settled* answer = nullptr;
  std::string_view error{}; ///< why the delivery failed
};

/// The write that a settlement asks for. It refers to the settlement.
inline row_write write_of(const settlement& s, settled* answer = nullptr) {
  return {s.what, s.id, s.held ? &*s.held : nullptr, s.delay, answer, s.error};
}

/// Rows that one run of a statement takes. They differ only in their ids.
struct statement_batch {
  std::vector<row_write> rows;
  const row_write& lead() const { return rows.front(); }
};

/// What is committed together: a part of a trip, or a single row when the part
/// was refused.
using commit_unit = std::vector<statement_batch>;

/// Puts rows of the same event, lease, delay and error together. Each batch is
/// in the order of its ids.
commit_unit gather(std::vector<row_write> rows);

/// Makes a batch of each row, for statements that take one.
commit_unit each_alone(std::vector<row_write> rows);

/// Whether the id `a` comes before `b`; numbers are compared as numbers. All
/// sessions lock rows in this order, so that no two wait for each other.
bool id_comes_first(const value_view& a, const value_view& b) noexcept;

std::size_t rows_in(const commit_unit& p);

std::vector<value_view> ids_of(const statement_batch& g);

/// The values of a trip, with those of this row. They serve every row that
/// `gather` puts into the same batch.
bindings bindings_for(const row_write& r, std::span<const value_view> ids,
                      bindings of_trip);

} // namespace inbox::sql
