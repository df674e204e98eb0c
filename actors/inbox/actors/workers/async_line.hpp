#pragma once

#include "inbox/actors/async_handler.hpp"
#include "inbox/actors/workers/call_ends.hpp"
#include "inbox/actors/workers/workers.hpp"

namespace inbox::actors {

/// Workers that pass up to `concurrency` jobs at once to `handler`.
std::shared_ptr<worker_line>
make_async_line(std::shared_ptr<async_handler> handler,
                std::uint32_t concurrency, std::shared_ptr<call_ends> ends);

} // namespace inbox::actors
