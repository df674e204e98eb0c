#pragma once

#include "inbox/settings.hpp"
#include "inbox/settings/section.hpp"

namespace inbox::settings {

/// Reads one section [schedule.NAME], and declares its queue if that is one of
/// the standard table.
/// @param with the queues of the file, of which one gets the rows.
expected<scheduled_rows> read_schedule(section& in, configuration& with);

} // namespace inbox::settings
