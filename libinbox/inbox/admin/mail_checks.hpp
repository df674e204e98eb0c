#pragma once

#include "inbox/statements/finding.hpp"
#include "inbox/store/executor.hpp"

namespace inbox {

/// Reports messages that wait for an operator, and what keeps requests from
/// getting replies.
void check_mail(const store::executor& tables, findings& into);

} // namespace inbox
