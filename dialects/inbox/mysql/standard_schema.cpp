#include "inbox/mysql/standard_schema.hpp"

#include "inbox/mysql/portable_sql.hpp"
#include "inbox/mysql/surveyor.hpp"
#include "inbox/sql/schema.hpp"
#include "inbox/sql/standard_schema.hpp"

namespace inbox::mysql {

namespace {

/// There are no partial indexes. The claim index keeps finished jobs apart by
/// its second column, and so it also serves pruning. `active_key` is NULL once
/// a job has finished, which frees its unique key. `key_locked_until` serves
/// `ordered_by_key`, and never changes for a job without a key.
///
/// InnoDB's check for a duplicate locks the gaps beside the key. The unique
/// index descends, so that new jobs without a key go to its end, and not into
/// the gap before the lowest key.
std::string create_version_1(const inbox::dialect& speaks,
                             const table_name& table) {
  const auto name_type = std::string{"varchar(255)"} + exact_collation;
  const auto key = [&](std::string_view ending) {
    return "KEY " + speaks.quote(sql::index_name(table, ending));
  };
  return "CREATE TABLE " + speaks.quote_table(table) + R"( (
  id bigint NOT NULL AUTO_INCREMENT PRIMARY KEY,
  queue )"
         + name_type + R"( NOT NULL,
  status varchar(20) NOT NULL DEFAULT 'pending',
  payload longtext NOT NULL DEFAULT (''),
  priority int NOT NULL DEFAULT 0,
  attempts int NOT NULL DEFAULT 0,
  run_at datetime(6) NOT NULL DEFAULT (UTC_TIMESTAMP(6)),
  locked_until datetime(6) NOT NULL DEFAULT '1970-01-01 00:00:00',
  created_at datetime(6) NOT NULL DEFAULT (UTC_TIMESTAMP(6)),
  finished_at datetime(6),
  unique_key )"
         + name_type + ",\n  partition_key " + name_type + R"(,
  headers json NOT NULL DEFAULT ('{}'),
  last_error text,
  errors text,
  result mediumtext,
  progress text,
  run_id )"
         + name_type + R"(,
  parent varchar(255),
  active_key )"
         + name_type
         + "\n    AS (IF(finished_at IS NULL, unique_key, NULL)) STORED,\n  "
         + "key_locked_until datetime(6)\n    "
           "AS (IF(partition_key IS NULL, NULL, locked_until)) STORED,\n  "
         + key("_key") + " (queue, finished_at, partition_key, id),\n  "
         + key("_leased") + " (queue, key_locked_until),\n  " + key("_claim")
         + " (queue, finished_at, priority, run_at, id),\n  " + key("_keys")
         + " (unique_key, finished_at),\n  UNIQUE " + key("_unique")
         + " (active_key DESC)\n) ENGINE = InnoDB DEFAULT CHARSET = utf8mb4 "
           "COLLATE = utf8mb4_bin\n  COMMENT = "
         + sql::version_literal(1);
}

} // namespace

/// Each change of a table commits by itself, so the lock is the connection's.
migration_lock standard_schemas::lock_for_changes() const {
  return {.is_transactional = false,
          .acquire = "SELECT GET_LOCK('libinbox.migrate', 1)",
          .release = "SELECT RELEASE_LOCK('libinbox.migrate')"};
}

standard_schema standard_schemas::schema_of(const inbox::dialect& speaks,
                                            const table_name& table) const {
  return {
    .find_version = "SELECT table_comment" + from_catalog("tables", table),
    .migrations = {{create_version_1(speaks, table)}},
    .list_queues = "SELECT DISTINCT queue FROM " + speaks.quote_table(table)};
}

} // namespace inbox::mysql
