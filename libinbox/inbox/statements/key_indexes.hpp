#pragma once

#include <vector>

#include "inbox/statements/dialect.hpp"

namespace inbox {

/// A base of dialects that serve queues with `ordered_by_key`.
class key_index_source {
public:
  virtual ~key_index_source() = default;

  /// The indexes that the queue's claims need beside `dialect::claim_index`.
  /// Empty unless the queue is ordered by key.
  [[nodiscard]] virtual std::vector<index_advice>
  key_indexes(const subscription& queue) const = 0;
};

} // namespace inbox
