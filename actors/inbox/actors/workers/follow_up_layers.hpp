#pragma once

// Passes the messages among an outcome's follow-ups through the service's
// publish layers. Layers are user code, so this happens before the outcome
// reaches an actor of the engine.

#include "inbox/actors/workers/after_calls.hpp"
#include "inbox/actors/workers/call_ends.hpp"

namespace inbox::actors {

/// Runs the layers on the handler's thread, and within its trace.
handler with_publish_layers(handler inner);
/// Runs the layers on the batch handler's thread.
batch_handler with_publish_layers(batch_handler inner);

/// Runs the layers on `thread`, for handlers that have no thread of their own.
/// @returns `ends` itself if the queue has no publish layers.
std::shared_ptr<call_ends>
with_publish_layers(std::shared_ptr<call_ends> ends, const subscription& queue,
                    std::shared_ptr<after_calls> thread);

} // namespace inbox::actors
