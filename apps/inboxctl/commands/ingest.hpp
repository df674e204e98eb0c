#pragma once

#include "inbox/statements/finding.hpp"

#include "workspace.hpp"

namespace inboxctl {

/// For `doctor`: whether the brokers that feed this queue can be read.
inbox::findings check_ingests(const workspace& work, const std::string& queue);

} // namespace inboxctl
