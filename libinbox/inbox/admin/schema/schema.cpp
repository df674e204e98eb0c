// The calls of `admin` that create and migrate tables.

#include <algorithm>

#include "inbox/admin/call.hpp"
#include "inbox/admin/doctor/id_sequences.hpp"
#include "inbox/admin/schema/needed_indexes.hpp"
#include "inbox/admin/schema/schema_completion.hpp"
#include "inbox/statements/key_turn.hpp"
#include "inbox/store/control/processes.hpp"
#include "inbox/store/resolved_table.hpp"
#include "inbox/store/schema/migrations.hpp"
#include "inbox/table/outbox_tables.hpp"

namespace inbox {

namespace {

using detail::admin_call;

expected<const schema_source*> schema_source_of(const pool& target) {
  if (!target.to)
    return std::unexpected(target.to.error());
  if (const auto* source = schema_source::of(**target.to))
    return source;
  return refuse(errc::declaration,
                std::string{(*target.to)->speaks().name()}
                  + " has no tables; use Postgres, MySQL, MariaDB or SQLite");
}

/// Also creates a missing SQLite file, which connecting would refuse.
expected<const schema_source*> prepare_to_create(const pool& target) {
  return schema_source_of(target).and_then([](const schema_source* source) {
    return source->create_file().transform([source] { return source; });
  });
}

/// A queue that stands for its table in calls that concern no single queue.
expected<subscription> any_standard_queue(std::string_view table) {
  return standard_queue("default", {}, table);
}

/// Names the table in an error, instead of the queue that stood for it.
auto naming_table(std::string_view table) {
  return [table](const failure& why) -> failure {
    if (why.subscription().empty())
      return why;
    return failure{why.code(), why.message()}.on_table(table).with_native(
      why.native());
  };
}

schema_completion completion_of(const admin_call& call,
                                migration_waits& waits) {
  return {**call.database.to, call.link, call.queue, waits};
}

/// Programs migrate at every start, also as a user who may not change tables.
/// So a refusal of what a service can run without is only logged, and so is a
/// lock that the caller itself may hold.
expected<void> add_optional_parts(const admin_call& call,
                                  migration_waits& waits) {
  const auto log_refusal = [&waits](const failure& why) -> expected<void> {
    if (why.is_session_lost())
      return std::unexpected(why);
    waits.log(log_level::warning,
              "the migration is incomplete: " + why.message());
    return {};
  };
  auto short_waits = waits.at_most(10s);
  const auto schema = completion_of(call, short_waits);
  if (!is_standard_outbox(call.queue.description)) {
    auto added = short_waits
                   .repeat_while_busy(
                     [&] { return schema.add_shared_tables(); })
                   .or_else(log_refusal);
    if (!added)
      return added;
  }
  const auto repair = [&] {
    return repair_sequences(call.link, **call.database.to, call.queue, waits);
  };
  return schema.add_indexes(needed_indexes(**call.database.to, call.queue))
    .transform([](const auto&) {})
    .or_else(log_refusal)
    .and_then([&] { return short_waits.repeat_while_busy(repair); })
    .or_else(log_refusal);
}

expected<migration_result> migrate_versioned(const admin_call& call,
                                             const schema_source& source) {
  const auto& table = call.queue.description;
  // Refuses a name that the database would cut short.
  return call.sql.build(call.queue).and_then([&](const auto&) {
    return apply_migrations(call.link, source.lock_for_changes(),
                            is_standard_outbox(table)
                              ? source.outbox_schema_of(call.sql, table.name())
                              : source.schema_of(call.sql, table.name()));
  });
}

/// A plain CREATE INDEX holds the writers of an existing table, even if the
/// index exists. So such a table gets its indexes afterwards.
expected<void> create_described(const admin_call& call,
                                const schema_source& source,
                                migration_waits& waits) {
  const auto ddl = call.sql.ddl(call.queue);
  if (!ddl)
    return std::unexpected(ddl.error());
  const auto& name = call.queue.description.name();
  const auto all = split_sql(*ddl, ';');
  std::vector<std::string> tables;
  std::vector<needed_index> indexes;
  for (const auto& text : all) {
    if (auto index = parse_index(text, name); !index)
      tables.push_back(text);
    else if (index->ending != "_turns") // `add_turn_index` knows the key's type
      indexes.push_back(std::move(*index));
  }
  // The statements are for the job table, and then for the dead letters.
  // Postgres would create either again in the first schema of the search path,
  // where it hides the existing one.
  const auto create = [&]() -> expected<void> {
    const auto jobs = resolve_table(call.link, call.sql, name);
    const auto dead = resolve_table(
      call.link, call.sql, call.queue.dead_letter_table().value_or(name));
    if (!jobs || !dead)
      return std::unexpected(jobs ? dead.error() : jobs.error());
    auto missing = *jobs ? tables : all;
    if (*dead && call.queue.dead_letter_table())
      std::erase(missing, tables.back());
    if (*jobs)
      std::erase(missing, tables.front());
    return store::execute_all(call.link, missing);
  };
  return with_migration_lock(call.link, source.lock_for_changes(), create)
    .and_then([&] { return completion_of(call, waits).add_indexes(indexes); })
    .transform([](const auto&) {});
}

/// @param versions keeps the first result if the call is repeated.
expected<void> create_all(const admin_call& call, const schema_source& source,
                          migration_waits& waits,
                          std::optional<migration_result>& versions) {
  const auto& table = call.queue.description;
  const auto schema = completion_of(call, waits);
  const auto keep = [&](migration_result now) {
    versions = versions.value_or(now);
  };
  const auto created = is_standard_table(table) || is_standard_outbox(table)
                         ? migrate_versioned(call, source).transform(keep)
                         : create_described(call, source, waits);
  return created.and_then([&] { return schema.add_workflow_tables(); })
    .and_then([&] { return add_optional_parts(call, waits); })
    .and_then([&] { return schema.add_turn_index(); })
    .transform([](bool) {});
}

std::vector<std::string> sorted_first_column(const execution& found) {
  std::vector<std::string> names;
  for (std::size_t at = 0; at < found.rows->size(); ++at)
    names.emplace_back(found.rows->at(at, 0).as_octets().value_or(""));
  std::ranges::sort(names);
  return names;
}

} // namespace

expected<migration_result> admin::migrate(std::string_view table) {
  const auto queue = any_standard_queue(table);
  migration_waits waits{settings_.log, std::string{table}};
  std::optional<migration_result> versions;
  return queue
    .and_then([this](const auto&) { return prepare_to_create(pool_); })
    .and_then([&](const schema_source* source) {
      return waits.repeat_while_busy([&] {
        return run(*queue, [&](const admin_call& call) {
          return create_all(call, *source, waits, versions);
        });
      });
    })
    .transform([&versions] { return *versions; })
    .transform_error(naming_table(table));
}

expected<std::vector<std::string>>
admin::standard_queue_names(std::string_view table) {
  const auto source = schema_source_of(pool_);
  const auto read_names = [&source](const admin_call& call) {
    const auto& description = call.queue.description;
    const auto schema = (*source)->schema_of(call.sql, description.name());
    return check_standard_version(call.link, **call.database.to, description)
      .and_then([&] { return call.link.execute(schema.list_queues, {}); })
      .transform(sorted_first_column);
  };
  return source.and_then([table](auto) { return any_standard_queue(table); })
    .and_then([&](const subscription& queue) { return run(queue, read_names); })
    .transform_error(naming_table(table));
}

expected<process_list> admin::processes(const subscription& queue) {
  return run(queue, [](const admin_call& call) {
    return store::read_processes(call.tables());
  });
}

expected<void> admin::create_tables(const subscription& queue) {
  migration_waits waits{settings_.log, queue.description.name().qualified()};
  std::optional<migration_result> versions;
  return check(queue)
    .and_then([this] { return prepare_to_create(pool_); })
    .and_then([&](const schema_source* source) {
      return waits.repeat_while_busy([&] {
        return run(queue, [&](const admin_call& call) {
          return create_all(call, *source, waits, versions);
        });
      });
    });
}

} // namespace inbox
