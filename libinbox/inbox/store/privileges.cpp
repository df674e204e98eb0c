#include "inbox/store/privileges.hpp"

#include <algorithm>

#include "inbox/statements/dialect.hpp"

namespace inbox::store {

namespace {

/// EXPLAIN needs the privileges of its statement, but fires no trigger.
bool is_forbidden(const executor& tables, std::string_view statement,
                  arguments values = {}) {
  const auto done = tables.execute(statement, values);
  if (done)
    return false;
  const auto& code = done.error().native();
  return code == "42501" || code == "MySQL 1142" || code == "MySQL 1143";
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
privileges missing_to_enqueue_on_postgres(const executor& tables,
                                          const std::string& name) {
  return privileges_in(tables.rows(
    "WITH t AS (SELECT ?::text AS name) SELECT 'INSERT ON ' || name FROM t "
    "WHERE NOT has_any_column_privilege(name, 'INSERT') UNION ALL "
    "SELECT 'USAGE ON SEQUENCE ' || ids FROM t, LATERAL (SELECT "
    "pg_get_serial_sequence(name, attname) AS ids FROM pg_attribute WHERE "
    "attrelid = to_regclass(name) AND atthasdef OFFSET 0) AS serials "
    "WHERE NOT has_sequence_privilege(ids, 'USAGE, UPDATE')",
    {name}));
}

} // namespace

privileges missing_to_enqueue(const executor& tables) {
  const auto name = tables.sql.quote_table(*tables.of.name);
  if (tables.of.jobs->has_custom(event::insert))
    return {};
  if (tables.sql.name() == "postgres")
    return missing_to_enqueue_on_postgres(tables, name);
  if (is_forbidden(tables,
                   tables.of.jobs->has(column_role::payload)
                     ? "EXPLAIN INSERT INTO {jobs} ({payload}) VALUES (NULL)"
                     : "EXPLAIN INSERT INTO {jobs} () VALUES ()"))
    return {"INSERT ON " + name};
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

privileges missing_to_settle_children(const executor& tables,
                                      std::span<const value> ids) {
  if (ids.empty() || !tables.of.jobs->has(column_role::parent))
    return {};
  const auto has_child = tables.any(
    "SELECT 1 FROM {jobs} WHERE {id} IN (?) AND {parent} IS NOT NULL", {ids});
  if (!has_child.value_or(false))
    return {};
  if (!is_forbidden(tables, "EXPLAIN UPDATE {inbox_children} SET state = state")
      && !is_forbidden(
        tables, "EXPLAIN UPDATE {inbox_fan_outs} SET remaining = remaining"))
    return {};
  privileges missing;
  for (const auto* name : {"inbox_steps", "inbox_fan_outs", "inbox_children"})
    missing.push_back(
      "SELECT, INSERT, UPDATE, DELETE ON "
      + tables.sql.quote_table(own_table(*tables.of.name, name)));
  return missing;
}

privileges missing_to_schedule(const executor& tables) {
  if (is_forbidden(tables, "EXPLAIN INSERT INTO {inbox_control} "
                           "(kind, name, value) VALUES ('', '', '')")
      || is_forbidden(tables, "EXPLAIN UPDATE {inbox_control} SET value = '' "
                              "WHERE kind = ''"))
    return {
      write(tables.sql, tables.of, "SELECT, INSERT, UPDATE ON {inbox_control}")
        .text};
  return {};
}

/// Postgres would log a refused EXPLAIN, and a service asks repeatedly.
privileges missing_to_count_rates(const executor& tables) {
  const auto name = write(tables.sql, tables.of, "{inbox_rates}").text;
  const auto grant = "SELECT, INSERT, UPDATE, DELETE ON " + name;
  if (tables.sql.name() == "postgres")
    return privileges_in(tables.rows(
      "SELECT ?::text FROM unnest(ARRAY['SELECT', 'INSERT', 'UPDATE', "
      "'DELETE']) AS needed WHERE NOT "
      "has_table_privilege(to_regclass(?::text), needed) LIMIT 1",
      {grant, name}));
  if (tables.sql.name() == "mysql"
      && (is_forbidden(tables,
                       "EXPLAIN INSERT INTO {inbox_rates} (id) VALUES (0)")
          || is_forbidden(tables,
                          "EXPLAIN UPDATE {inbox_rates} SET stamp = stamp")
          || is_forbidden(tables, "EXPLAIN DELETE FROM {inbox_rates}")))
    return {grant};
  return {};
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
  if (tables.sql.name() == "postgres")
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
bool can_read(const executor& tables, std::string_view table) {
  if (tables.sql.name() != "postgres")
    return tables.exists(table) == true;
  return tables.any(
           "SELECT 1 WHERE has_table_privilege(to_regclass(?::text), 'SELECT')",
           {tables.sql.quote_table(own_table(*tables.of.name, table))})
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
