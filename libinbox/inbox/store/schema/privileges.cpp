#include "inbox/store/schema/privileges.hpp"

#include <algorithm>

#include "inbox/statements/dialect.hpp"

namespace inbox::store {

namespace {

/// EXPLAIN needs the privileges of its statement, but fires no trigger.
bool is_forbidden(const executor& tables, std::string_view statement,
                  arguments values = {}) {
  const auto done = tables.execute(statement, values);
  return !done && is_missing_privilege(done.error());
}

sql::fragment column_name_of(const table_column& column) {
  return [&column](sql::writer& out) { out.name(column.name); };
}

privileges privileges_in(const expected<std::vector<row>>& found) {
  privileges missing;
  for (const auto& one : found.value_or(std::vector<row>{}))
    missing.push_back(text_at(one, 0));
  return missing;
}

/// An identity column has no default, and needs no privilege on its sequence.
privileges missing_on_sequences(const executor& tables) {
  if (tables.sql.name() != "postgres")
    return {};
  return privileges_in(tables.rows(
    "WITH t AS (SELECT ?::text AS name) "
    "SELECT 'USAGE ON SEQUENCE ' || ids FROM t, LATERAL (SELECT "
    "pg_get_serial_sequence(name, attname) AS ids FROM pg_attribute WHERE "
    "attrelid = to_regclass(name) AND atthasdef OFFSET 0) AS serials "
    "WHERE NOT has_sequence_privilege(ids, 'USAGE, UPDATE')",
    {tables.sql.quote_table(*tables.of.name)}));
}

struct privilege_probe {
  std::string_view privilege;
  std::string_view statement; ///< takes the table, and then a column
};

constexpr std::array<privilege_probe, 4> privilege_probes{{
  {.privilege = "SELECT",
   .statement = "EXPLAIN SELECT 1 FROM ? WHERE ? IS NULL"},
  {.privilege = "INSERT",
   .statement = "EXPLAIN INSERT INTO ? (?) VALUES (NULL)"},
  {.privilege = "UPDATE", .statement = "EXPLAIN UPDATE ? SET ? = NULL"},
  {.privilege = "DELETE", .statement = "EXPLAIN DELETE FROM ? WHERE ? IS NULL"},
}};

table_name granted_table(const executor& tables, needs::used_table table) {
  return table == needs::jobs ? *tables.of.name
                              : own_table(*tables.of.name, table.name);
}

/// A producer may be allowed to write only some columns of a job.
sql::fragment probed_column(const executor& tables, needs::used_table table) {
  if (table != needs::jobs)
    return [table](sql::writer& out) { out.text(table.column); };
  const auto* payload = tables.of.jobs->find(column_role::payload);
  return column_name_of(payload ? *payload : tables.of.jobs->columns().back());
}

/// Postgres would log a refused EXPLAIN, and a service asks repeatedly.
bool lacks_privilege(const executor& tables, needs::used_table table,
                     const privilege_probe& probe) {
  const auto name = granted_table(tables, table);
  if (!tables.traits().has_privilege_functions)
    return is_forbidden(tables, probe.statement,
                        {name, probed_column(tables, table)});
  const bool allows_columns = table == needs::jobs
                              && probe.privilege != "DELETE";
  return tables.any(
           allows_columns
             ? "SELECT 1 WHERE NOT "
               "has_any_column_privilege(to_regclass(?::text), ?::text)"
             : "SELECT 1 WHERE NOT has_table_privilege(to_regclass(?::text), "
               "?::text)",
           {tables.sql.quote_table(name), std::string{probe.privilege}})
         == true;
}

std::string privileges_on(const executor& tables, std::string_view list,
                          needs::used_table table) {
  return std::string{list} + " ON "
         + tables.sql.quote_table(granted_table(tables, table));
}

} // namespace

bool is_missing_privilege(const failure& why) {
  const auto& code = why.native();
  return code == "42501" || code == "MySQL 1142" || code == "MySQL 1143";
}

privileges missing_of(const executor& tables, const needs::grant& needed) {
  const auto includes = [&needed](std::string_view privilege) {
    return needed.privileges.find(privilege) != std::string_view::npos;
  };
  const bool adds_jobs = needed.table == needs::jobs && includes("INSERT");
  if (adds_jobs && tables.of.jobs->has_custom(event::insert))
    return {};
  std::string list;
  for (const auto& probe : privilege_probes)
    if (includes(probe.privilege)
        && lacks_privilege(tables, needed.table, probe))
      list.append(list.empty() ? "" : ", ").append(probe.privilege);
  auto missing = adds_jobs ? missing_on_sequences(tables) : privileges{};
  if (!list.empty())
    missing.push_back(privileges_on(tables, list, needed.table));
  return missing;
}

privileges missing_for(const executor& tables, needs::task user) {
  privileges missing;
  for (const auto& needed : needs::grants)
    if (needed.user == user)
      std::ranges::move(missing_of(tables, needed),
                        std::back_inserter(missing));
  return missing;
}

std::string needed_on(const executor& tables, needs::task user,
                      needs::used_table table) {
  for (const auto& needed : needs::grants)
    if (needed.user == user && needed.table == table)
      return privileges_on(tables, needed.privileges, table);
  return {};
}

/// MySQL checks the privileges on columns when it prepares a statement.
privileges missing_to_settle(const executor& tables) {
  using enum column_role;
  const auto& jobs = *tables.of.jobs;
  if (tables.sql.name() != "postgres" || jobs.has_custom(event::ack)
      || jobs.has_custom(event::retry_after))
    return {};
  const auto written = {retry_after,  attempt,    locked_until, status,
                        processed_at, last_error, history};
  privileges missing;
  for (const auto& column : jobs.columns())
    if (const auto name = column_name_of(column);
        std::ranges::count(written, column.role) > 0
        && is_forbidden(tables, "EXPLAIN UPDATE {jobs} SET ? = DEFAULT",
                        {name}))
      missing.push_back(
        write(tables.sql, jobs, "UPDATE (?) ON {jobs}", {name}).text);
  return missing;
}

privileges missing_to_read_locks(const executor& tables) {
  if (tables.sql.name() != "postgres")
    return {};
  return privileges_in(tables.rows(
    "SELECT 'SELECT ON pg_locks' WHERE NOT has_table_privilege('pg_locks', "
    "'SELECT') UNION ALL SELECT 'EXECUTE ON FUNCTION pg_lock_status' WHERE NOT "
    "has_function_privilege('pg_lock_status()', 'EXECUTE')"));
}

bool cannot_create_control_table(const executor& tables) {
  if (tables.traits().has_privilege_functions)
    return tables
      .any("SELECT 1 WHERE NOT has_schema_privilege(?::text, 'CREATE')",
           {tables.of.name->schema()})
      .value_or(false);
  const auto creation = write(tables.sql, tables.of,
                              "CREATE TABLE {inbox_control} (kind int)");
  const sql::fragment literal = [&creation](sql::writer& out) {
    out.text(sql::quoted_text(creation.text));
  };
  return is_forbidden(tables, "PREPARE inbox_probe FROM ?", {literal});
}

/// MySQL hides a forbidden table.
bool has_privilege(const executor& tables, std::string_view table,
                   std::string_view privilege) {
  if (!tables.traits().has_privilege_functions)
    return tables.exists(table) == true;
  return tables.any(
           "SELECT 1 WHERE has_table_privilege(to_regclass(?::text), ?::text)",
           {tables.sql.quote_table(own_table(*tables.of.name, table)),
            std::string{privilege}})
         == true;
}

bool refuses_writes(const executor& tables) {
  if (tables.sql.name() == "sqlite") // its dialect checks the file and folder
    return false;
  const auto locked = tables.execute(
    "SELECT 1 FROM {jobs} WHERE 1 = 0 FOR UPDATE");
  return !locked && locked.error().code() == errc::read_only;
}

} // namespace inbox::store
