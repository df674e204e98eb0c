#pragma once

#include "inbox/actors/nodes/service_seat.hpp"

namespace inbox::actors {

/// The workers for one connection of a node: threads for its functions, and a
/// line for each `async_handler`.
std::shared_ptr<worker_line>
make_node_workers(const std::shared_ptr<node_work>& work,
                  const std::shared_ptr<call_ends>& ends);

} // namespace inbox::actors
