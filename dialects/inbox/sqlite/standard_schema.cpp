#include "inbox/sqlite/standard_schema.hpp"

#include <filesystem>

#include <SQLiteCpp/Database.h>

#include "inbox/sql/schema.hpp"
#include "inbox/sql/standard_schema.hpp"
#include "inbox/sqlite/surveyor.hpp"

namespace inbox::sqlite {

namespace {

constexpr auto version_1_columns = R"( (
  id INTEGER PRIMARY KEY AUTOINCREMENT,
  queue TEXT NOT NULL,
  status TEXT NOT NULL DEFAULT 'pending',
  payload TEXT NOT NULL DEFAULT '',
  priority INTEGER NOT NULL DEFAULT 0,
  attempts INTEGER NOT NULL DEFAULT 0,
  run_at TEXT NOT NULL DEFAULT (strftime('%Y-%m-%d %H:%M:%f', 'now')),
  locked_until TEXT,
  created_at TEXT NOT NULL DEFAULT (strftime('%Y-%m-%d %H:%M:%f', 'now')),
  finished_at TEXT,
  unique_key TEXT,
  partition_key TEXT,
  headers TEXT NOT NULL DEFAULT '{}',
  last_error TEXT,
  errors TEXT,
  result TEXT,
  progress TEXT,
  run_id TEXT,
  parent TEXT
))";

/// SQLite has no table comments. The version is the end of the name of an index
/// that holds no rows.
std::vector<std::string> create_version_1(const inbox::dialect& speaks,
                                          const table_name& table) {
  const auto index = [&](std::string_view ending) {
    return "INDEX " + schema_prefix(speaks, table)
           + speaks.quote(sql::index_name(table, ending)) + " ON "
           + speaks.quote(table.name());
  };
  return {"CREATE TABLE " + speaks.quote_table(table) + version_1_columns,
          "CREATE " + index("_claim")
            + " (queue, priority, run_at, id) WHERE finished_at IS NULL",
          "CREATE " + index("_finished")
            + " (queue, finished_at) WHERE finished_at IS NOT NULL",
          // An older table of this version gets it as a missing index.
          "CREATE " + index("_past_unique")
            + " (unique_key) WHERE finished_at IS NOT NULL AND unique_key IS "
              "NOT NULL",
          "CREATE UNIQUE " + index("_unique")
            + " (unique_key) WHERE unique_key IS NOT NULL AND finished_at IS "
              "NULL",
          "CREATE " + index("_key")
            + " (queue, partition_key, id) WHERE partition_key IS NOT NULL AND "
              "finished_at IS NULL",
          "CREATE " + index("_leased")
            + " (queue, locked_until) WHERE partition_key IS NOT NULL AND "
              "locked_until IS NOT NULL",
          "CREATE " + index("_libinbox_v1") + " (partition_key) WHERE 0"};
}

std::string find_version_index(const inbox::dialect& speaks,
                               const table_name& table) {
  const auto catalog = schema_prefix(speaks, table) + "sqlite_schema";
  return "SELECT (SELECT " + sql::quoted_text(version_label)
         + " || substr(i.name, length(rtrim(i.name, '0123456789')) + 1) FROM "
         + catalog
         + " AS i WHERE i.type = 'index' AND i.tbl_name = t.name AND "
           "rtrim(i.name, '0123456789') GLOB '*_libinbox_v') FROM "
         + catalog + " AS t WHERE t.name = " + sql::quoted_text(table.name())
         + " COLLATE NOCASE";
}

} // namespace

/// A connection's transaction begins by taking the file's write lock.
migration_lock standard_schemas::lock_for_changes() const {
  return {};
}

standard_schema standard_schemas::schema_of(const inbox::dialect& speaks,
                                            const table_name& table) const {
  return {.find_version = find_version_index(speaks, table),
          .migrations = {create_version_1(speaks, table)},
          .list_queues = sql::list_standard_queues(speaks.quote_table(table))};
}

expected<void> create_missing_file(const location& where) {
  std::error_code unknown;
  if (where.in_memory || std::filesystem::exists(where.name, unknown))
    return {};
  try {
    const SQLite::Database created{where.name,
                                   SQLite::OPEN_READWRITE | SQLite::OPEN_CREATE
                                     | (where.is_uri ? SQLite::OPEN_URI : 0)};
    return {};
  } catch (const SQLite::Exception& error) {
    return refuse(errc::connect,
                  "the database file \"" + where.name
                    + "\" cannot be created: " + error.what()
                    + "; check that its folder exists and is writable");
  }
}

} // namespace inbox::sqlite
