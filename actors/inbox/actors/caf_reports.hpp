#pragma once

#include "inbox/actors/spawn_service.hpp"

namespace inbox {

/// A `service_settings::log` that writes to CAF's logger, as the component
/// "inbox". If that logger is off, warnings and errors go to standard error.
/// The actor system must outlive the service.
log_sink log_to(caf::actor_system& host);

/// Copies the queues' counters and `inbox_ready` into the metrics of the
/// actor's system each second, until the service ends. Call it for one service
/// of a system. It does nothing with CAF 0.17, which has no metrics.
void report_metrics(const service_actor& running);

} // namespace inbox
