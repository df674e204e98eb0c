// The standard outbox table.

#include "inbox/mysql/standard_schema.hpp"
#include "inbox/sql/schema.hpp"
#include "inbox/sql/standard_schema.hpp"

namespace inbox::mysql {

namespace {

// In names and keys, case and trailing spaces count. Each product reads only
// its own comment.
constexpr auto outbox_version_1_columns = R"( (
  id bigint NOT NULL AUTO_INCREMENT PRIMARY KEY,
  name varchar(255) /*M! COLLATE utf8mb4_nopad_bin */
    /*!80017 COLLATE utf8mb4_0900_bin */ NOT NULL,
  partition_key varchar(255) /*M! COLLATE utf8mb4_nopad_bin */
    /*!80017 COLLATE utf8mb4_0900_bin */,
  payload longtext NOT NULL DEFAULT (''),
  headers json NOT NULL DEFAULT ('{}'),
  attempts int NOT NULL DEFAULT 0,
  run_at datetime(6) NOT NULL DEFAULT (UTC_TIMESTAMP(6)),
  locked_until datetime(6) NOT NULL DEFAULT '1970-01-01 00:00:00',
  created_at datetime(6) NOT NULL DEFAULT (UTC_TIMESTAMP(6)),
  last_error text)";

std::vector<std::string> create_outbox_version_1(const inbox::dialect& speaks,
                                                 const table_name& table) {
  const auto key = [&](std::string_view ending) {
    return ",\n  KEY " + speaks.quote(sql::index_name(table, ending));
  };
  return {"CREATE TABLE " + speaks.quote_table(table) + outbox_version_1_columns
          + key("_claim") + " (name, run_at, id)" + key("_key")
          + " (name, partition_key, id)" + key("_leased")
          + " (name, locked_until)\n) ENGINE = InnoDB DEFAULT CHARSET = "
            "utf8mb4 COLLATE = utf8mb4_bin\n  COMMENT = "
          + sql::version_literal(1)};
}

} // namespace

standard_schema
standard_schemas::outbox_schema_of(const inbox::dialect& speaks,
                                   const table_name& table) const {
  return {.find_version = schema_of(speaks, table).find_version,
          .migrations = {create_outbox_version_1(speaks, table)},
          .list_queues = {}};
}

} // namespace inbox::mysql
