#pragma once

#include "inbox/settings.hpp"
#include "inbox/settings/section.hpp"

namespace inbox::settings {

/// Reads one section [ingest.NAME], and declares its queue if that is one of
/// the standard table.
expected<configured_ingest> read_ingest(section& in, configuration& config);

} // namespace inbox::settings
