#include "inbox/admin/detail/queue_migration.hpp"

#include "inbox/admin/doctor/id_sequences.hpp"
#include "inbox/admin/schema/needed_indexes.hpp"
#include "inbox/admin/schema/schema_completion.hpp"
#include "inbox/store/control/ingested_ids.hpp"
#include "inbox/table/standard_table.hpp"

namespace inbox::detail {

namespace {

class queue_migration {
public:
  explicit queue_migration(const inbox::database& database)
    : database_{database} {}

  expected<void> run(const migrated_queue& one, migration_waits& waits) {
    if (auto open = connect(); !open)
      return open;
    const schema_completion schema{database_, *link_, one.queue, waits};
    const auto& table = one.queue.description;
    // The check would refuse a standard table without its unique index.
    if (is_standard_table(table))
      if (auto added = add_indexes(schema, one.queue); !added)
        return added;
    const auto served = schema.check_tables();
    if (!served)
      return std::unexpected{served.error()};
    if (!one.is_outbox)
      if (auto added = schema.add_workflow_tables().and_then(
            [&schema] { return schema.add_shared_tables(); });
          !added)
        return added;
    if (auto moved = repair_sequences(*link_, database_, one.queue, waits);
        !moved)
      return moved;
    // Only a relay claims records, so their form may be unsupported.
    if (is_standard_table(table)
        || (one.is_outbox && !database_.speaks().build(*served)))
      return {};
    return add_indexes(schema, *served);
  }

  const std::vector<added_index>& added() const { return added_; }

private:
  expected<void> connect() {
    if (link_ && !link_->has_ended())
      return {};
    auto fresh = database_.connect();
    return fresh->open().transform(
      [&](const auto&) { link_ = std::move(fresh); });
  }

  expected<void> add_indexes(const schema_completion& schema,
                             const subscription& queue) {
    const auto table = queue.description.name().qualified();
    const auto names = schema.add_indexes(needed_indexes(database_, queue));
    if (!names)
      return std::unexpected{names.error()};
    for (const auto& name : *names)
      added_.push_back({.table = table, .name = name});
    return schema.add_turn_index().transform([&](bool is_new) {
      if (is_new)
        added_.push_back({.table = table, .name = {}});
    });
  }

  const inbox::database& database_;
  std::unique_ptr<connection> link_;
  std::vector<added_index> added_;
};

} // namespace

expected<std::vector<added_index>>
migrate_queues(std::span<const migrated_queue> queues,
               const inbox::database& database, const log_sink& log) {
  queue_migration migration{database};
  expected<void> all;
  for (const auto& one : queues) {
    migration_waits waits{log, one.queue.description.name().qualified()};
    auto done = waits.repeat_while_busy(
      [&] { return migration.run(one, waits); });
    // The next queue of the table would start a cancelled build again.
    if (!done && done.error().code() != errc::schema)
      return std::unexpected{done.error()};
    if (all)
      all = std::move(done);
  }
  return all.transform([&] { return migration.added(); });
}

std::string ingest_ddl(const dialect& sql, const subscription& queue) {
  return ingested_ids{sql, queue}.ddl() + ";\n";
}

} // namespace inbox::detail
