#pragma once

#include "inbox/monitor/looks/queue_look.hpp"
#include "inbox/table/table.hpp"

namespace inbox::actors {

/// What became of a row, as far as its columns tell: when it was added, which
/// deliveries failed, and when it was finished. Each event has `at`, which may
/// be null, `what` and maybe `why`. The last one comes first.
page_json history_of(const table& t, const row& seen);

} // namespace inbox::actors
