#pragma once

#include "inbox/actors/async_handler.hpp"
#include "inbox/actors/workers/call_ends.hpp"
#include "inbox/actors/workers/workers.hpp"

namespace inbox::actors {

/// Workers that pass up to `concurrency` jobs at once to `handler`.
std::shared_ptr<worker_line>
make_async_line(std::shared_ptr<async_handler> handler,
                std::uint32_t concurrency, std::shared_ptr<call_ends> ends);

/// What `async_workers` stores in `remote_workers::open`. The service
/// recognizes it by its type, and sets the queue's concurrency.
struct async_line_factory {
  std::shared_ptr<async_handler> handler;
  std::uint32_t concurrency = 1;

  std::shared_ptr<worker_line>
  operator()(const std::string&, std::shared_ptr<call_ends> ends) const {
    return make_async_line(handler, concurrency, std::move(ends));
  }
};

} // namespace inbox::actors
