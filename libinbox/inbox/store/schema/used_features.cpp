#include "inbox/store/schema/used_features.hpp"

#include "inbox/store/durable/actor_messages.hpp"
#include "inbox/store/durable/actors.hpp"
#include "inbox/store/schema/workflow_tables.hpp"
#include "inbox/table/standard_table.hpp"

namespace inbox::store {

namespace {

bool has_any_mailbox(const executor& tables, std::span<const value> run_ids) {
  return tables.any("SELECT 1 FROM {inbox_steps} WHERE run_id IN (?) AND kind "
                    "= 'mailbox'",
                    {run_ids})
         == true;
}

/// @param job its id, run id and unique key.
bool seems_actor(const executor& tables, const row& job) {
  if (!is_standard_table(*tables.of.jobs) || job.at(1).is_null()
      || !is_actor_key(*tables.of.queue, text_at(job, 2)))
    return false;
  const auto id = value::copy_of(job.at(0));
  const auto actors = find_actors(tables, {&id, 1});
  return !actors || !actors->empty();
}

} // namespace

used_features find_used_features(const executor& tables,
                                 std::span<const value> ids) {
  if (ids.empty() || !uses_workflow_tables(*tables.of.jobs))
    return {};
  const auto jobs = tables.rows(
    "SELECT {id}, {run_id}, {unique_key} FROM {jobs} WHERE {id} IN (?) AND "
    "({run_id} IS NOT NULL OR {parent} IS NOT NULL)",
    {ids});
  if (!jobs || jobs->empty())
    return {};
  // One handler serves a queue, so a few jobs stand for all.
  constexpr std::size_t most_runs = 16;
  used_features used{.workflows = true};
  std::vector<value> run_ids;
  for (const auto& job :
       std::span{*jobs}.first(std::min(jobs->size(), most_runs))) {
    run_ids.emplace_back(text_at(job, 1));
    used.actors = used.actors || seems_actor(tables, job);
  }
  used.mailboxes = has_any_mailbox(tables, run_ids);
  return used;
}

} // namespace inbox::store
