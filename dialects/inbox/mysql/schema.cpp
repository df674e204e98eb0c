#include "inbox/sql/schema.hpp"

#include <algorithm>

#include "inbox/mysql/dialect.hpp"
#include "inbox/mysql/portable_sql.hpp"
#include "inbox/mysql/surveyor.hpp"
#include "inbox/sql/key_order.hpp"

namespace inbox::mysql {

namespace {

using sql::place;

/// Rows can only be locked one by one by InnoDB, and text has to stay as it was
/// written. So both are said here, whatever the server's defaults are.
constexpr auto table_options = " ENGINE = InnoDB DEFAULT CHARSET = utf8mb4";

/// A text that fits into an index as a whole.
constexpr auto short_text = "varchar(255)";

/// An instant in the past stands for no lease. A claim then makes no row longer
/// than it was, and MariaDB writes a ninth of the log for it.
constexpr auto lease_definition
  = "datetime(6) NOT NULL DEFAULT '1970-01-01 00:00:00'";

std::string declared_type(const table_column& c,
                          std::string_view when_unknown) {
  switch (c.type) {
    case column_type::unknown: return std::string{when_unknown};
    case column_type::integer: return "bigint";
    case column_type::real: return "double";
    case column_type::boolean: return "tinyint(1)";
    case column_type::text: return "longtext";
    case column_type::bytes: return "longblob";
    case column_type::json: return "json";
    case column_type::time: return "datetime(6)";
  }
  return "longtext";
}

/// The type of a column that is part of an index: text of 255 characters, in
/// which each letter counts, or as many bytes.
std::string indexed(const table_column& c, std::string_view when_unknown,
                    const char* collation = " COLLATE utf8mb4_bin") {
  const auto type = declared_type(c, when_unknown);
  if (type == "longblob")
    return "varbinary(255)";
  return type == "longtext" || type == short_text
           ? std::string{short_text} + collation
           : type;
}

std::string id_definition(const table_column& c, place where) {
  auto type = indexed(c, "bigint") + " NOT NULL";
  if (type == "bigint NOT NULL" && where == place::queue)
    type += " AUTO_INCREMENT";
  return type + " PRIMARY KEY";
}

std::string definition(const table_column& c, place where) {
  switch (c.role) {
    case column_role::id: return id_definition(c, where);
    case column_role::group: return indexed(c, short_text) + " NOT NULL";
    case column_role::partition_key: return indexed(c, short_text);
    case column_role::unique_key:
      return indexed(c, short_text, exact_collation);
    case column_role::max_attempts:
    case column_role::max_retries: return "int";
    case column_role::priority:
      return indexed(c, "int") + " NOT NULL DEFAULT 0";
    // Not CURRENT_TIMESTAMP, which is the producer's local time.
    case column_role::retry_after:
    case column_role::created_at:
      return "datetime(6) NOT NULL DEFAULT (UTC_TIMESTAMP(6))";
    case column_role::attempt: return declared_type(c, "int") + " NOT NULL";
    case column_role::status:
      return c.type == column_type::integer ? "smallint NOT NULL"
                                            : "varchar(63) NOT NULL";
    case column_role::locked_until: return lease_definition;
    case column_role::processed_at: return "datetime(6)";
    case column_role::last_error:
    case column_role::progress:
    case column_role::history: return "text";
    case column_role::result: return "mediumtext";
    // As in the table of steps, so that the two can be joined.
    case column_role::run_id:
      return std::string{short_text} + " CHARACTER SET utf8mb4"
             + exact_collation;
    case column_role::parent: return "varchar(255)";
    case column_role::headers: return "json NOT NULL DEFAULT ('{}')";
    case column_role::payload: return declared_type(c, "longblob");
    case column_role::data:
    case column_role::fetched: return declared_type(c, "longtext");
  }
  return "longtext";
}

/// The names of an index's columns, with commas between them.
std::string listed(const std::vector<table_column>& columns) {
  std::string names;
  for (const auto& c : columns)
    names += (names.empty() ? "" : ",") + c.name;
  return names;
}

/// What an index that serves the claims begins with: the columns with the mark,
/// or those without it. Every index of InnoDB's ends with the id.
std::vector<std::string> leads_of(const table& t) {
  const auto without = sql::lead_columns(t);
  const auto with = sql::with_processed_at(t, without);
  std::vector<std::string> leads{listed(with)};
  if (with.size() != without.size())
    leads.push_back(listed(without));
  return leads;
}

/// The end of a query of the table's indexes whose columns begin with `lead`.
std::string from_indexes(const table& t, const std::string& lead) {
  return " FROM (SELECT index_name AS ix, GROUP_CONCAT(IFNULL(column_name, '') "
         "ORDER BY seq_in_index SEPARATOR ',') AS cols FROM information_schema"
         ".statistics WHERE table_schema = "
         + schema_value(t.name()) + " AND " + is_visible_index
         + " AND table_name = " + surveyor{}.text_literal(t.name().name())
         + " AND index_type = 'BTREE' GROUP BY index_name HAVING MAX(sub_part"
           " IS NOT NULL) = 0) AS k WHERE CONCAT(k.cols, ',') LIKE CONCAT("
         + sql::quoted_text(lead) + ", ',%')";
}

/// `from_indexes` for these columns. InnoDB adds the id to every index.
std::string from_indexes(const table& t, std::vector<table_column> columns) {
  if (columns.back().role == column_role::id)
    columns.pop_back();
  return from_indexes(t, listed(columns));
}

} // namespace

std::string claim_index_name(const table& t) {
  return sql::index_columns(t).empty() ? "" : sql::index_name(t.name());
}

expected<std::string> dialect::ddl(const subscription& s) const {
  return sql::ddl(s, {.speaks = *this,
                      .definition = definition,
                      .options = table_options,
                      .dead_options = table_options});
}

std::optional<index_advice> dialect::claim_index(const table& t) const {
  return sql::claim_index(t, {.speaks = *this}, [&t](const auto&) {
    std::string find = "SELECT 0";
    for (const auto& lead : leads_of(t))
      find += " + (SELECT count(*)" + from_indexes(t, lead) + ")";
    return find;
  });
}

std::vector<index_advice> dialect::key_indexes(const subscription& s) const {
  return sql::key_indexes(s, {.speaks = *this}, [&s](const auto& columns) {
    return "SELECT count(*)" + from_indexes(s.description, columns);
  });
}

std::string dialect::find_key_index(const table& t) const {
  return "SELECT k.ix"
         + from_indexes(t, sql::with_processed_at(t, sql::key_columns(t)))
         + " ORDER BY LENGTH(k.cols), k.ix LIMIT 1";
}

std::string dialect::find_id_index(const table& t) const {
  if (t.kind() == form::advisory)
    return {};
  return "SELECT k.ix" + from_indexes(t, t.id().name)
         + " ORDER BY k.ix <> 'PRIMARY', LENGTH(k.cols), k.ix LIMIT 1";
}

std::string dialect::find_times(const table& t) const {
  std::string names;
  for (const auto role : {column_role::retry_after, column_role::locked_until,
                          column_role::processed_at})
    if (const auto* c = t.find(role))
      names += (names.empty() ? "" : ", ") + sql::quoted_text(c->name);
  if (names.empty())
    return names;
  const auto* due = t.find(column_role::retry_after);
  return "SELECT column_name, extra LIKE '%on update%', IF(column_name = "
         + sql::quoted_text(due ? due->name : "")
         + ", datetime_precision, NULL)" + from_catalog("columns", t.name())
         + " AND column_name IN (" + names + ")";
}

std::string dialect::table_lookup(const table_name& t) const {
  return "SELECT table_schema, table_name, table_name, "
         "SIGN(@@lower_case_table_names), 1"
         + from_catalog("tables", t);
}

std::string dialect::find_claim_index(const table& t) const {
  std::string query;
  if (claim_index_name(t).empty())
    return query;
  int place = 0;
  for (const auto& lead : leads_of(t)) {
    query += (place == 0 ? "" : " UNION ALL ") + std::string{"SELECT k.ix, "};
    query += std::to_string(place++) + " AS place" + from_indexes(t, lead);
  }
  return "SELECT ix FROM (" + query + ") AS found ORDER BY place, ix LIMIT 1";
}

} // namespace inbox::mysql
