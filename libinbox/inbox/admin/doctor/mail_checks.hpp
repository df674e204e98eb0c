#pragma once

#include "inbox/statements/finding.hpp"
#include "inbox/store/executor.hpp"

namespace inbox {

/// Reports messages that wait for an operator.
void check_mail(const store::executor& tables, findings& into);

} // namespace inbox
