#pragma once

#include "inbox/statements/resumable_claims.hpp"
#include "inbox/statements/trip.hpp"

namespace inbox {

/// The ways in which a claim chooses jobs. dialects/STATEMENTS.md shows each.
enum class claim_variant : std::uint8_t {
  plain,          ///< in claim order, or by a custom claim
  from_due_time,  ///< from `claim_order::since`
  after_id,       ///< after `claim_order::after`
  fifo_head,      ///< the first unfinished job of a FIFO group
  by_priority,    ///< in the standard table, from `claim_order::start`
  outbox,         ///< in the standard outbox, from `claim_order::start`
  heads,          ///< the oldest unfinished job of each key
  turns,          ///< jobs of the keys in `claim_order::turns`
  turns_of_heads, ///< the oldest unfinished job of each of those keys
};

/// Whether claims keep the order of each key.
inline bool claims_heads(const subscription& queue) noexcept {
  return queue.settings.ordered_by_key && !queue.description.only_row()
         && queue.description.has(column_role::partition_key);
}

/// The variant that carries out an order. A position that the queue's claims
/// cannot begin at is ignored.
/// @pre An order has turns only if the queue has `statement_set::turns`.
inline claim_variant variant_of(const statement_set& queue,
                                const claim_order& order) {
  using enum claim_variant;
  const auto& jobs = queue.description();
  if (claims_heads(queue.of()))
    return order.turns ? turns_of_heads : heads;
  if (order.turns)
    return turns;
  if (jobs.layout() == table_layout::standard_jobs)
    return by_priority;
  if (jobs.layout() == table_layout::standard_outbox)
    return outbox;
  if (jobs.is_fifo())
    return fifo_head;
  if (order.after && has_resumable_claims(queue))
    return after_id;
  return order.since && queue.claim(order.limit).marked ? from_due_time : plain;
}

} // namespace inbox
