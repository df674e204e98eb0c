#include "inbox/sql/schema.hpp"

#include "inbox/sqlite/dialect.hpp"

namespace inbox::sqlite {

namespace {

using sql::place;

std::string type_name(const table_column& c, std::string_view when_unknown) {
  switch (c.type) {
    case column_type::unknown: return std::string{when_unknown};
    case column_type::integer:
    case column_type::boolean: return "INTEGER";
    case column_type::real: return "REAL";
    case column_type::text:
    case column_type::json:
    case column_type::time: return "TEXT";
    case column_type::bytes: return "BLOB";
  }
  return "BLOB";
}

// SQLite's own form, with milliseconds. It sorts among the times that the
// library writes.
constexpr auto due_now
  = "TEXT NOT NULL DEFAULT (strftime('%Y-%m-%d %H:%M:%f', 'now'))";

/// Without AUTOINCREMENT a new row may get the id of a deleted one (F11).
/// Whoever remembers ids would take one for the other.
std::string id_definition(const table_column& c, place where) {
  const auto type = type_name(c, "INTEGER");
  if (type != "INTEGER")
    return type + " NOT NULL PRIMARY KEY";
  return where == place::queue ? "INTEGER PRIMARY KEY AUTOINCREMENT"
                               : "INTEGER PRIMARY KEY";
}

std::string definition(const table_column& c, place where) {
  switch (c.role) {
    case column_role::id: return id_definition(c, where);
    case column_role::group: return type_name(c, "TEXT") + " NOT NULL";
    case column_role::partition_key:
    case column_role::unique_key: return type_name(c, "TEXT");
    case column_role::max_attempts:
    case column_role::max_retries: return "INTEGER";
    case column_role::priority:
      return type_name(c, "INTEGER") + " NOT NULL DEFAULT 0";
    case column_role::retry_after:
    case column_role::created_at: return due_now;
    case column_role::attempt: return "INTEGER NOT NULL";
    case column_role::status: return type_name(c, "TEXT") + " NOT NULL";
    case column_role::locked_until:
    case column_role::processed_at: return "TEXT";
    case column_role::last_error:
    case column_role::result:
    case column_role::progress:
    case column_role::run_id:
    case column_role::parent:
    case column_role::history: return "TEXT";
    case column_role::headers: return "TEXT NOT NULL DEFAULT '{}'";
    case column_role::payload: return type_name(c, "BLOB");
    case column_role::data:
    case column_role::fetched: return type_name(c, "TEXT");
  }
  return "TEXT";
}

sql::index_counter count_indexes(const table& t, bool may_be_partial) {
  const auto schema = t.name().schema().empty()
                        ? ""
                        : ", " + sql::quoted_text(t.name().schema());
  return [&t, schema, may_be_partial](const auto& columns) {
    return "SELECT count(*) FROM pragma_index_list("
           + sql::quoted_text(t.name().name()) + schema + ") AS l WHERE "
           + (may_be_partial ? "" : "l.partial = 0 AND ")
           + "(SELECT count(*) FROM pragma_index_info(l.name" + schema
           + ") AS k WHERE "
           + sql::leads_index(columns, "k.seqno", 0, "k.name COLLATE NOCASE")
           + ") = " + std::to_string(columns.size());
  };
}

} // namespace

expected<std::string> dialect::ddl(const subscription& s) const {
  return sql::ddl(s, {.speaks = *this,
                      .definition = definition,
                      .options = "",
                      .index_in_schema = true});
}

/// An index of some rows alone serves the claims only if it holds all
/// unfinished ones.
std::optional<index_advice> dialect::claim_index(const table& t) const {
  const bool may_be_partial = t.has(column_role::processed_at)
                              || t.has(column_role::status);
  return sql::claim_index(t, {.speaks = *this, .index_in_schema = true},
                          count_indexes(t, may_be_partial));
}

std::vector<index_advice> dialect::key_indexes(const subscription& s) const {
  return sql::key_indexes(s, {.speaks = *this, .index_in_schema = true},
                          count_indexes(s.description, true));
}

} // namespace inbox::sqlite
