#include "inbox/admin/doctor/grant_checks.hpp"

#include "inbox/store/schema/used_features.hpp"
#include "inbox/store/schema/workflow_tables.hpp"

namespace inbox {

namespace {

namespace needs = store::needs;

/// Whether the checks of every worker already cover that grant.
bool repeats_worker_grant(const needs::grant& needed) {
  return std::ranges::any_of(
    needs::grants, [&needed](const needs::grant& other) {
      return other.user == needs::worker && other.table == needed.table
             && other.privileges == needed.privileges;
    });
}

/// This is only a warning, because a service can start without most tables.
finding unseen_table(needs::used_table table, const need_effect& effect) {
  const std::string name{table.name};
  return {
    .check = name.substr(name.find('_') + 1),
    .how = finding::level::advice,
    .text = "this user sees no table " + name + ", so " + effect.text,
    .fix = "inboxctl migrate # as the owner; then check the grants again"};
}

/// MySQL does not reveal whether a forbidden table exists.
void check_grant(const store::executor& tables, const needs::grant& needed,
                 need_effect effect, findings& into) {
  const auto missing = store::missing_of(tables, needed);
  if (needed.table == needs::jobs || tables.exists(needed.table.name) != false)
    return report_privileges(missing, effect, into);
  if (missing.empty())
    return into.push_back(unseen_table(needed.table, effect));
  effect.text += "; if the table is missing, run inboxctl migrate first";
  report_privileges(missing, effect, into);
}

} // namespace

void report_privileges(const store::privileges& missing,
                       const need_effect& effect, findings& into) {
  for (const auto& privilege : missing)
    into.push_back(
      {.check = "rights",
       .how = effect.level,
       .text = "this user lacks " + privilege + ", so " + effect.text,
       .fix = "GRANT " + privilege + " TO ...;"});
}

void check_task(const store::executor& tables, needs::task user,
                const need_effect& effect, findings& into) {
  for (const auto& needed : needs::grants)
    if (needed.user == user && !repeats_worker_grant(needed))
      check_grant(tables, needed, effect, into);
}

void check_job_needs(const store::executor& tables, const job_page& next,
                     findings& into) {
  std::vector<value> ids;
  std::ranges::transform(next.jobs, std::back_inserter(ids), &job_summary::id);
  const auto used = store::find_used_features(tables, ids);
  if (used.actors) {
    check_task(tables, needs::actors,
               {.text = "messages and requests of durable actors can stall"},
               into);
    return;
  }
  if (used.workflows)
    check_task(
      tables, needs::workflows,
      {.text = "its workers cannot run workflows, parents or children"}, into);
  if (!used.mailboxes)
    return;
  check_task(tables, needs::messenger,
             {.text = "its workflows cannot receive messages"}, into);
  check_task(tables, needs::replier,
             {.level = finding::level::advice,
              .text = "its workflows cannot answer requests"},
             into);
}

void check_heartbeat_needs(const store::executor& tables, findings& into) {
  // `migrate` creates the table only together with the workflow tables.
  if (!uses_workflow_tables(*tables.of.jobs)
      && tables.exists(needs::processes.name) != true)
    return;
  for (const auto& needed : needs::grants)
    if (needed.user == needs::worker && needed.table == needs::processes)
      check_grant(
        tables, needed,
        {.level = finding::level::advice,
         .text
         = "its processes and their locked or rejected jobs are not listed"},
        into);
}

} // namespace inbox
