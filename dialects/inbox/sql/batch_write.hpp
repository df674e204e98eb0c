#pragma once

#include "inbox/sql/row_writes.hpp"
#include "inbox/statements/trip.hpp"

namespace inbox::sql {

/// The result of a row after this error.
inline settled::how ended_by(const failure& why) noexcept {
  using how = settled::how;
  return why.is_outcome_unknown() ? how::unknown : how::failed;
}

/// Rows of the lease form, and optionally a claim, that share a transaction.
struct row_batch {
  commit_unit rows;
  bool claims = false;
};

inline std::size_t parts_in(const row_batch& batch) {
  return rows_in(batch.rows) + (batch.claims ? 1 : 0);
}

/// Whether the sender of the trip splits a batch that has met this error. It
/// can do so without holding a connection.
inline bool is_left_to_sender(const trip& request, const failure& why) {
  return request.expects_failure
         || (why.code() == errc::busy && request.locks != lock_rule::wait
             && request.extensions.empty() && request.read_backs.empty());
}

/// Writes a batch in one transaction, and gives each of its parts a result. A
/// part is a row or a claim.
///
/// - An unknown commit is reported. It is never sent again, whole or in parts.
/// - A conflict is retried as long as the port allows it.
/// - After a refusal each part is written alone, by the same rule, so that only
///   the parts that cause it fail.
///
/// The port does the I/O:
///
///   commit(batch)             Writes it and stores the results. After an error
///                             other than `outcome_unknown` nothing is written.
///   may_retry(batch, why)     Whether to repeat the commit; waits first.
///   may_split(batch, why)     Whether one part may have caused the error.
///   split(batch)              A batch for each part, in the order of writing.
///   report(batch, went, why)  Stores the error as the result of every part.
template <class Port, class Batch>
void write_batch(Port& port, Batch&& batch) {
  for (auto done = port.commit(batch); !done; done = port.commit(batch)) {
    const auto& why = done.error();
    if (why.is_outcome_unknown())
      return port.report(batch, settled::how::unknown, why);
    if (port.may_retry(batch, why))
      continue;
    if (parts_in(batch) == 1 || !port.may_split(batch, why))
      return port.report(batch, settled::how::failed, why);
    for (auto& part : port.split(batch))
      write_batch(port, part);
    return;
  }
}

/// A batch for each row, and then one for the claim.
template <std::derived_from<row_batch> Batch>
std::vector<Batch> parts_of(const Batch& whole) {
  std::vector<Batch> parts;
  for (const auto& alike : whole.rows)
    for (const auto& row : alike.rows)
      parts.emplace_back().rows = {statement_batch{{row}}};
  if (whole.claims)
    parts.emplace_back().claims = true;
  return parts;
}

} // namespace inbox::sql
