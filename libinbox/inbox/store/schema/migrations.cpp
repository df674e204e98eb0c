#include "inbox/store/schema/migrations.hpp"

#include "inbox/store/schema/workflow_tables.hpp"
#include "inbox/table/outbox_tables.hpp"
#include "inbox/table/standard_table.hpp"
#include "inbox/values/text/numbers.hpp"

namespace inbox {

namespace {

/// 0 for a missing table; nothing for a table that libinbox did not create.
using stored_version = std::optional<std::uint32_t>;

stored_version parse_version_label(std::string_view label) {
  if (!label.starts_with(version_label))
    return std::nullopt;
  label.remove_prefix(version_label.size());
  const auto version = leading_number<std::uint32_t>(label).value_or(0);
  return version > 0 ? stored_version{version} : std::nullopt;
}

expected<stored_version> read_version(connection& link,
                                      const standard_schema& schema) {
  return link.execute(schema.find_version, {})
    .transform([](const execution& found) {
      if (found.rows->size() == 0)
        return stored_version{0};
      return parse_version_label(found.rows->at(0, 0).as_octets().value_or(""));
    });
}

std::unexpected<failure> version_mismatch(std::uint32_t stored,
                                          std::size_t known) {
  const auto versions = "the standard table has version "
                        + std::to_string(stored)
                        + ", but this program uses version "
                        + std::to_string(known);
  return refuse(errc::schema,
                versions
                  + (stored > known
                       ? "; upgrade libinbox and inboxctl"
                       : "; run inboxctl migrate or inbox::migrate"));
}

/// The version from which the table can be migrated.
expected<std::uint32_t> read_start_version(connection& link,
                                           const standard_schema& schema) {
  const auto stored = read_version(link, schema);
  if (!stored)
    return std::unexpected(stored.error());
  if (!*stored)
    return refuse(
      errc::schema,
      "a table of this name exists and is not a standard table, so "
      "it was left unchanged; if libinbox created it, restore its version as "
      "the manual shows under \"Versions and migrations\"; otherwise "
      "give the standard table another name "
      "(inboxctl init URL --name NAME); on Citus, migrate on the coordinator");
  if (**stored > schema.migrations.size())
    return version_mismatch(**stored, schema.migrations.size());
  return **stored;
}

expected<void> run_migrations(connection& link, const standard_schema& schema,
                              std::uint32_t from) {
  for (const auto& step : std::span{schema.migrations}.subspan(from))
    if (const auto done = store::execute_all(link, step); !done)
      // Without the statement, whose text would bury the message.
      return std::unexpected(
        failure{done.error().code(), done.error().message()}
          .at("migrate")
          .with_native(done.error().native()));
  return {};
}

expected<void> acquire_migration_lock(connection& link,
                                      const migration_lock& lock) {
  if (lock.acquire.empty())
    return {};
  const auto held = link.execute(lock.acquire, {});
  if (!held)
    return std::unexpected(held.error());
  if (held->rows->size() == 1 && held->rows->at(0, 0).as_integer() == 1)
    return {};
  return refuse(errc::busy, "another process is creating or migrating tables");
}

/// Nothing unless the table is the standard job table or the standard outbox.
std::optional<standard_schema> versioned_schema(const database& source,
                                                const table& description) {
  const auto* schemas = schema_source::of(source);
  if (schemas && is_standard_table(description))
    return schemas->schema_of(source.speaks(), description.name());
  if (schemas && is_standard_outbox(description))
    return schemas->outbox_schema_of(source.speaks(), description.name());
  return std::nullopt;
}

/// Otherwise the first child that ends would find them missing.
expected<void> check_workflow_tables(connection& link, const dialect& sql,
                                     const table& jobs) {
  const auto exist = has_workflow_tables({link, sql, jobs});
  if (!exist || *exist)
    return exist.transform([](bool) {});
  return std::unexpected(
    failure{errc::schema,
            "the roles run_id and parent need the workflow tables, which do "
            "not exist; create them with the output of inboxctl ddl, or with "
            "admin::create_tables"}
      .on_table(jobs.name().qualified()));
}

} // namespace

expected<void>
with_migration_lock(connection& link, const migration_lock& lock,
                    const std::function<expected<void>()>& change) {
  const auto locked = [&] {
    return acquire_migration_lock(link, lock).and_then(change);
  };
  auto done = lock.is_transactional ? store::transact(link, locked) : locked();
  // This fails only on a lost connection, which holds no lock.
  if (!lock.release.empty())
    (void)link.execute(lock.release, {});
  return done;
}

expected<migration_result> apply_migrations(connection& link,
                                            const migration_lock& lock,
                                            const standard_schema& schema) {
  const auto latest = static_cast<std::uint32_t>(schema.migrations.size());
  // Most calls find the table up to date, and need no lock for that.
  auto from = read_start_version(link, schema);
  expected<void> done;
  if (!from || *from < latest)
    done = with_migration_lock(link, lock, [&] {
      from = read_start_version(link, schema);
      return from.and_then([&](std::uint32_t version) {
        return run_migrations(link, schema, version);
      });
    });
  return done.and_then([&] { return from; }).transform([latest](auto version) {
    return migration_result{.from = version, .to = latest};
  });
}

expected<void> check_standard_version(connection& link, const database& source,
                                      const table& description) {
  const auto versioned = versioned_schema(source, description);
  if (!versioned && schema_source::of(source)
      && uses_workflow_tables(description))
    return check_workflow_tables(link, source.speaks(), description);
  if (!versioned)
    return {};
  const auto& schema = *versioned;
  return read_version(link, schema)
    .and_then([&](stored_version stored) -> expected<void> {
      if (!stored || *stored == schema.migrations.size())
        return {};
      if (*stored > 0)
        return version_mismatch(*stored, schema.migrations.size());
      if (is_standard_outbox(description))
        return refuse(errc::schema,
                      "the table does not exist; create it with inboxctl "
                      "migrate or inbox::create_outbox");
      return refuse(errc::schema, std::string{"the table does not exist; "}
                                    + create_standard_advice);
    })
    .transform_error([&](failure why) {
      return std::move(why).on_table(description.name().qualified());
    });
}

expected<std::string> table_ddl(const database& source,
                                const subscription& queue) {
  const auto schema = versioned_schema(source, queue.description);
  if (!schema)
    return source.speaks().ddl(queue);
  std::string script;
  for (const auto& step : schema->migrations)
    for (const auto& text : step)
      script += text + ";\n";
  return schema_source::of(source)->lock_for_changes().is_transactional
           ? "BEGIN;\n" + script + "COMMIT;\n"
           : script;
}

} // namespace inbox
