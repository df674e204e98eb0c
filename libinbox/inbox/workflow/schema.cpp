#include "inbox/workflow/schema.hpp"

#include "inbox/statements/batch_sql.hpp"

namespace inbox {

namespace {

/// One row for each migration that has run.
constexpr std::string_view workflow_versions_table = "inbox_workflow_versions";
constexpr std::int64_t workflow_version = 1;

/// Version 1. Released statements never change.
std::vector<std::string> version_1(const dialect& sql, const table_name& jobs) {
  const auto create = [&](std::string_view name, const std::string& columns) {
    return "CREATE TABLE IF NOT EXISTS "
           + sql.quote_table(workflow_table(jobs, name)) + " (\n  " + columns
           + "\n)" + detail::table_options(sql);
  };
  const auto key = sql.name_type(32) + " NOT NULL,\n  ";
  const auto word = sql.name_type(16) + " NOT NULL,\n  ";
  const auto name = sql.name_type(255) + " NOT NULL,\n  ";
  const std::string text{long_text_type};
  return {
    create(fan_outs_table, "fan_out_key " + key + "run_id " + name + "name "
                             + name + "remaining BIGINT NOT NULL,\n  "
                             + "added_us BIGINT NOT NULL,\n  parent " + text
                             + " NOT NULL,\n  PRIMARY KEY (fan_out_key),\n  "
                               "UNIQUE (run_id, name)"),
    create(children_table, "fan_out_key " + key
                             + "ordinal BIGINT NOT NULL,\n  queue " + name
                             + "job_table " + name + "job_id " + text
                             + " NOT NULL,\n  state " + key + "outcome " + text
                             + ",\n  PRIMARY KEY (fan_out_key, ordinal)"),
    create(steps_table,
           "run_id " + sql.name_type(64) + " NOT NULL,\n  kind " + word
             + "name " + sql.name_type(200) + " NOT NULL,\n  state " + word
             + "position INTEGER NOT NULL,\n  result " + text
             + ",\n  started_at BIGINT NOT NULL,\n  due_at BIGINT,\n  "
               "ended_at BIGINT,\n  PRIMARY KEY (run_id, kind, name)"),
    create(workflow_versions_table, "version INTEGER NOT NULL PRIMARY KEY")};
}

} // namespace

table_name workflow_table(const table_name& jobs, std::string_view name) {
  return *table_name::make(jobs.schema(), std::string{name});
}

bool uses_workflow_tables(const table& jobs) noexcept {
  return jobs.has(column_role::run_id) || jobs.has(column_role::parent);
}

std::vector<std::string> workflow_ddl(const dialect& sql,
                                      const table_name& jobs) {
  auto statements = version_1(sql, jobs);
  const auto versions = sql.quote_table(
    workflow_table(jobs, workflow_versions_table));
  statements.push_back("INSERT INTO " + versions
                       + " (version) SELECT 1 FROM (SELECT 1 AS n) AS one "
                         "WHERE NOT EXISTS (SELECT 1 FROM "
                       + versions + ")");
  return statements;
}

expected<bool> has_workflow_tables(connection& database, const dialect& sql,
                                   const table_name& jobs) {
  const auto versions = workflow_table(jobs, workflow_versions_table);
  auto found = database.execute(sql.table_lookup(versions), {});
  if (found && found->rows->size() == 0)
    return false;
  if (found)
    found = database.execute(
      "SELECT MAX(version) FROM " + sql.quote_table(versions), {});
  if (!found)
    return tl::make_unexpected(found.error());
  const auto stored = found->rows->at(0, 0).as_integer().value_or(0);
  if (stored <= workflow_version)
    return stored == workflow_version;
  return refuse(errc::schema, "the workflow tables have version "
                                + std::to_string(stored)
                                + ", but this program uses version "
                                + std::to_string(workflow_version)
                                + "; upgrade libinbox and inboxctl");
}

expected<void> create_workflow_tables(connection& database, const dialect& sql,
                                      const table_name& jobs) {
  for (const auto& text : workflow_ddl(sql, jobs))
    if (const auto done = database.execute(text, {}); !done)
      return tl::make_unexpected(done.error());
  return {};
}

} // namespace inbox
