// The standard outbox table.

#include "inbox/sql/schema.hpp"
#include "inbox/sqlite/standard_schema.hpp"
#include "inbox/sqlite/surveyor.hpp"

namespace inbox::sqlite {

namespace {

constexpr auto outbox_version_1_columns = R"( (
  id INTEGER PRIMARY KEY AUTOINCREMENT,
  name TEXT NOT NULL,
  partition_key TEXT,
  payload TEXT NOT NULL DEFAULT '',
  headers TEXT NOT NULL DEFAULT '{}',
  attempts INTEGER NOT NULL DEFAULT 0,
  run_at TEXT NOT NULL DEFAULT (strftime('%Y-%m-%d %H:%M:%f', 'now')),
  locked_until TEXT,
  created_at TEXT NOT NULL DEFAULT (strftime('%Y-%m-%d %H:%M:%f', 'now')),
  last_error TEXT
))";

/// The version is the end of the name of an index that holds no rows.
std::vector<std::string> create_outbox_version_1(const inbox::dialect& speaks,
                                                 const table_name& table) {
  const auto schema = schema_prefix(speaks, table);
  const auto index = [&](std::string_view ending) {
    return "CREATE INDEX " + schema
           + speaks.quote(sql::index_name(table, ending)) + " ON "
           + speaks.quote(table.name());
  };
  return {
    "CREATE TABLE " + speaks.quote_table(table) + outbox_version_1_columns,
    index("_claim") + " (name, run_at, id)",
    index("_key") + " (name, partition_key, id)",
    index("_leased") + " (name, locked_until) WHERE locked_until IS NOT NULL",
    index("_libinbox_v1") + " (last_error) WHERE 0"};
}

} // namespace

standard_schema
standard_schemas::outbox_schema_of(const inbox::dialect& speaks,
                                   const table_name& table) const {
  return {.find_version = schema_of(speaks, table).find_version,
          .migrations = {create_outbox_version_1(speaks, table)},
          .list_queues = {}};
}

} // namespace inbox::sqlite
