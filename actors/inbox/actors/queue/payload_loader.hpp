#pragma once

#include "inbox/actors/queue/queue_runtime.hpp"

namespace inbox::actors {

/// Reads the payloads that claims have left out, right before the handler gets
/// them; see `table::defers_payloads`. It splits a batch into as many calls as
/// the queue's byte budget needs. Any other queue keeps its handler unchanged.
handler_call with_loaded_payloads(handler_call inner,
                                  const queue_settings& settings);

} // namespace inbox::actors
