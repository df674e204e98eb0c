#pragma once

#include "inbox/statements/finding.hpp"
#include "inbox/store/executor.hpp"

namespace inbox {

/// Names the jobs of a queue that running processes cannot write, because of a
/// lock or because the database rejects the write.
void check_troubled_jobs(const store::executor& queue, findings& into);

} // namespace inbox
