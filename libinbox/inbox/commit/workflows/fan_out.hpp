#pragma once

#include "inbox/store/workflows/children.hpp"

namespace inbox {

/// Adds the children of a job of `batch.queue`. The child that ends last makes
/// the parent due, in the transaction that ends it.
/// @returns `errc::invalid_setting` for more than `max_children`, for a
///          unique key and for a child that its parent would hold back, and
///          `errc::missing_role` for a table without a role that it needs.
expected<void> add_children(write_batch& batch, const fan_out& parent,
                            std::span<const child_jobs> children);

} // namespace inbox
