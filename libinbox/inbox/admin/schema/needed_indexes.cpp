#include "inbox/admin/schema/needed_indexes.hpp"

#include "inbox/statements/key_turn.hpp"
#include "inbox/statements/online_changes.hpp"
#include "inbox/store/schema/migrations.hpp"
#include "inbox/table/outbox_tables.hpp"
#include "inbox/table/standard_table.hpp"

namespace inbox {

namespace {

std::optional<needed_index> advised_index(const index_advice& advice,
                                          const table& jobs) {
  auto index = parse_index(advice.create, jobs.name());
  if (index)
    index->find = advice.find;
  return index;
}

/// Each index is one line of the SQL that creates the table.
std::vector<needed_index> indexes_in_ddl(const database& target,
                                         const subscription& queue) {
  std::vector<needed_index> all;
  for (const auto& line :
       split_sql(table_ddl(target, queue).value_or(""), '\n'))
    if (auto index = parse_index(line, queue.description.name()))
      all.push_back(std::move(*index));
  return all;
}

void adapt_index_fix(const online_changes& changes,
                     const index_request& request, finding& found) {
  auto& fix = found.fix;
  const auto plan = changes.plan(request);
  if (plan && !plan->obstacle.empty())
    fix = plan->obstacle;
  if (!plan || plan->steps.empty() || found.check != "key index")
    return;
  fix.clear();
  for (const auto& step : plan->steps)
    fix.append(fix.empty() ? "" : " ").append(step.sql).append(";");
}

} // namespace

expected<std::optional<needed_index>>
needed_turn_index(const dialect& sql, const subscription& queue) {
  if (!takes_turns(queue))
    return std::nullopt;
  return sql.build(queue).transform([&](const shared_statements& built) {
    auto index = built->turns()
                   ? advised_index(built->turns()->index, queue.description)
                   : std::nullopt;
    if (index)
      index->allows_prefix = true;
    return index;
  });
}

std::vector<needed_index> needed_indexes(const database& target,
                                         const subscription& queue) {
  const auto& jobs = queue.description;
  const auto& sql = target.speaks();
  if (is_standard_table(jobs) || is_standard_outbox(jobs))
    return indexes_in_ddl(target, queue);
  auto advised = sql.key_indexes(queue);
  if (auto claims = sql.claim_index(jobs))
    advised.insert(advised.begin(), std::move(*claims));
  std::vector<needed_index> all;
  for (const auto& advice : advised)
    if (auto index = advised_index(advice, jobs))
      all.push_back(std::move(*index));
  for (auto& index : indexes_in_ddl(target, queue))
    if (index.ending == "_past_unique")
      all.push_back(std::move(index));
  return all;
}

void adapt_fixes(const database& target, connection& link,
                 const server_facts& server, const subscription& queue,
                 findings& all) {
  const auto* changes = online_changes::of(target);
  if (changes == nullptr)
    return;
  const auto& table = queue.description.name();
  auto indexes = needed_indexes(target, queue);
  if (auto turns = needed_turn_index(target.speaks(), queue); turns && *turns)
    indexes.push_back(std::move(**turns));
  for (auto& found : all) {
    const auto advised = parse_index(found.fix, table);
    for (const auto& index : indexes)
      if (advised && advised->name == index.name)
        adapt_index_fix(*changes,
                        {.link = link,
                         .sql = target.speaks(),
                         .table = table,
                         .index = index,
                         .needs_all_steps = true},
                        found);
    if (found.fix.starts_with("CREATE ") || found.fix.starts_with("ALTER "))
      found.fix.insert(0, changes->set_up_for_user(server));
  }
}

} // namespace inbox
