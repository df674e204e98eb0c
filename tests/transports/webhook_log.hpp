#pragma once

#include <string>

#include "inbox/transport/source.hpp"

namespace inbox::test {

/// Reads the requests for one topic that the test's webhook server accepted.
/// It adds the headers `:port`, the client's port, and `:path`.
shared_source read_webhook_log(const std::string& directory,
                               const std::string& topic);

} // namespace inbox::test
