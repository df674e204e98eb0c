#pragma once

#include "inbox/store/executor.hpp"

namespace inbox::store {

/// Describes a parent's row as JSON. The process that ends the last child need
/// not know the parent's queue.
std::string parent_address(const subscription& queue, const value& id);

/// The group and the id in an address, as text. Both are empty if the address
/// cannot be read.
std::pair<std::string, std::string>
read_parent_address(std::string_view address);

/// Makes the parent due now, if its row still belongs to that run.
/// @returns whether there is such a row.
expected<bool> wake_parent(write_batch& batch, std::string_view address,
                           std::string_view run_id);

} // namespace inbox::store
