#include "inbox/actors/sessions/shard_pools.hpp"

#include "inbox/store/resolved_table.hpp"

namespace inbox::actors {

void shard_pools::open(caf::actor_system& system,
                       session_pool_settings options) {
  system_ = &system;
  settings_ = std::move(options);
  main_->open(system, settings_);
}

void shard_pools::close() {
  main_->close();
  for (const auto& [schema, pool] : shards_)
    pool->close();
  settings_ = {};
}

expected<void> shard_pools::split(const database& source,
                                  std::span<const subscription> queues) {
  tables_by_schema tables;
  for (const auto& queue : queues)
    tables.emplace(queue.description.name().schema(), queue.description.name());
  if (tables.size() < 2)
    return {};
  // The database knows its shards from the first connection on.
  auto connected = main_->run([](connection&) { return expected<void>{}; },
                              60s);
  if (!connected)
    return connected;
  open_shards(source, tables);
  find_unreachable(source.speaks(), tables);
  if (unreachable_.size() == tables.size())
    return std::unexpected(unreachable_.begin()->second);
  return {};
}

void shard_pools::open_shards(const database& source,
                              const tables_by_schema& tables) {
  for (const auto& [schema, table] : tables)
    if (!is_split_ && !source.shard_of(table).empty())
      shards_.emplace(schema, std::make_shared<connection_pool>());
  is_split_ = !shards_.empty();
  for (const auto& [schema, pool] : shards_)
    if (!pool->actor())
      pool->open(*system_, settings_);
}

/// Queries all schemas at once, so that their timeouts do not add up.
void shard_pools::find_unreachable(const dialect& sql,
                                   const tables_by_schema& tables) {
  std::map<std::string, pending_reply<void>> replies;
  for (const auto& [schema, pool] : shards_) {
    auto query = [&sql, table = tables.at(schema)](connection& database) {
      return reach_table(database, sql, table);
    };
    pool->submit({.job = job_for(replies[schema].make_reply(), query)});
  }
  unreachable_.clear();
  for (auto& [schema, pending] : replies)
    if (const auto result = pending.wait(60s);
        result && !*result && result->error().is_session_lost())
      unreachable_.emplace(schema, result->error());
}

shard_pools::shared_pool shard_pools::of(const table_name& table) const {
  if (!is_split_)
    return main_;
  const auto found = shards_.find(table.schema());
  return found == shards_.end() ? main_ : found->second;
}

std::vector<shard_pools::shared_pool> shard_pools::all() const {
  std::vector<shared_pool> pools{main_};
  if (is_split_)
    for (const auto& [schema, pool] : shards_)
      pools.push_back(pool);
  return pools;
}

} // namespace inbox::actors
