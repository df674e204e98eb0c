#pragma once

#include "inbox/store/executor.hpp"
#include "inbox/workflow/child.hpp"

namespace inbox::store {

/// Describes a parent's row as JSON. The process that ends the last child need
/// not know the parent's queue.
std::string parent_address(const subscription& queue, const value& id);

/// The table, queue and id in an address. They are empty if the address cannot
/// be read.
child_status read_parent_job(std::string_view address);

/// Makes the parent due now, if its row still belongs to that run.
/// @returns whether there is such a row.
expected<bool> wake_parent(write_batch& batch, std::string_view address,
                           std::string_view run_id);

} // namespace inbox::store
