#pragma once

// The doctor's checks of the list in store/schema/needs.hpp.

#include "inbox/admin/results.hpp"
#include "inbox/statements/finding.hpp"
#include "inbox/store/schema/privileges.hpp"

namespace inbox {

/// What it means if a need is not met.
struct need_effect {
  finding::level level = finding::level::fault;
  std::string text{}; ///< follows "so"
};

/// Adds a finding with a GRANT for each missing privilege.
void report_privileges(const store::privileges& missing,
                       const need_effect& effect, findings& into);

/// Checks the grants of a task, and that their tables exist.
void check_task(const store::executor& tables, store::needs::task user,
                const need_effect& effect, findings& into);

/// Checks the tasks that the queue's next jobs give its workers.
void check_job_needs(const store::executor& tables, const job_page& next,
                     findings& into);

/// Checks that a worker may write its heartbeat. Its needs on the job table and
/// the control table depend on the queue, and are checked with those tables.
void check_heartbeat_needs(const store::executor& tables, findings& into);

} // namespace inbox
