#pragma once

#include "inbox/settings.hpp"
#include "inbox/settings/section.hpp"

namespace inbox::settings {

/// Reads the section [standard_table], if the file has one. Errors stay in
/// `root`.
std::optional<queue_settings> read_standard_table(section& root);

} // namespace inbox::settings
