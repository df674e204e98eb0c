#pragma once

#include "inbox/statements/resumable_claims.hpp"
#include "inbox/statements/trip.hpp"

namespace inbox {

/// Which of a queue's claims carries out an order. The table and the settings
/// have decided what each one takes; dialects/STATEMENTS.md shows that.
enum class claim_variant : std::uint8_t {
  plain,    ///< `sized_claim::text`
  marked,   ///< `sized_claim::marked`
  after_id, ///< after `claim_order::after`
  turns,    ///< jobs of the keys in `claim_order::turns`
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
  if (order.turns)
    return turns;
  if (order.after && has_resumable_claims(queue))
    return after_id;
  const bool may_skip = claims_heads(queue.of()) ? order.skips_keyless
                                                 : order.since.has_value();
  return may_skip && queue.claim(order.limit).marked ? marked : plain;
}

} // namespace inbox
