#include "inbox/mysql/online_changes.hpp"

#include "inbox/mysql/portable_sql.hpp"
#include "inbox/mysql/set_up.hpp"
#include "inbox/mysql/surveyor.hpp"
#include "inbox/store/executor.hpp"
#include "inbox/values/stable_hash.hpp"

namespace inbox::mysql {

namespace {

constexpr std::int64_t most_index_bytes = 3072;
/// So many characters of four bytes fit an index in every row format.
constexpr std::int64_t prefix_characters = 191;

/// No view shows who holds a table's lock on every server.
constexpr auto oldest_transactions
  = "SELECT CONCAT('the oldest transactions are those of the connections ', "
    "GROUP_CONCAT(id)) FROM (SELECT trx_mysql_thread_id AS id FROM "
    "information_schema.innodb_trx ORDER BY trx_started LIMIT 5) AS oldest";

std::string list_indexes(const table_name& table) {
  return std::string{"SELECT index_name, CONCAT('(', GROUP_CONCAT(column_name "
                     "ORDER BY seq_in_index), ')'), MIN("}
         + is_visible_index + ") = 1, MAX(non_unique) = 0, 0, 1"
         + from_catalog("statistics", table) + " GROUP BY index_name";
}

struct index_part {
  std::string name{}; ///< as in the definition
  std::int64_t bytes = 0;
  bool needs_prefix = false;
};

expected<std::vector<index_part>>
read_index_parts(const index_request& request) {
  const auto found = request.link.execute(
    "SELECT column_name, CAST(IFNULL(character_octet_length, 16) AS SIGNED), "
    "data_type LIKE '%text' OR "
    "data_type LIKE '%blob' OR (character_octet_length > 767 AND (SELECT "
    "row_format IN ('Compact', 'Redundant')"
      + from_catalog("tables", request.table) + "))"
      + from_catalog("columns", request.table),
    {});
  if (!found)
    return std::unexpected(found.error());
  const auto& text = request.index.definition;
  std::vector<index_part> parts;
  for (auto& name : split_sql(text.substr(1, text.rfind(')') - 1), ','))
    parts.push_back({.name = std::move(name)});
  for (std::size_t at = 0; at < found->rows->size(); ++at) {
    const row column{found->rows, at};
    if (auto* part = find_named(std::span{parts},
                                request.sql.quote(store::text_at(column, 0)))) {
      part->bytes = column.at(1).as_integer().value_or(0);
      part->needs_prefix = column.at(2).as_integer() == 1;
    }
  }
  return parts;
}

/// Shortens the longest columns until the index fits.
void choose_prefixes(std::vector<index_part>& parts) {
  const auto size = [](const index_part& part) {
    return part.needs_prefix ? prefix_characters * 4 : part.bytes;
  };
  for (std::size_t round = 0; round < parts.size(); ++round) {
    std::int64_t total = 0;
    for (const auto& part : parts)
      total += size(part);
    if (total > most_index_bytes)
      std::ranges::max_element(parts, {}, size)->needs_prefix = true;
  }
}

std::string index_columns(const std::vector<index_part>& parts) {
  std::string list;
  for (const auto& part : parts) {
    list.append(list.empty() ? "" : ", ").append(part.name);
    // A tinytext counts bytes, of which a character may need four.
    const auto length = part.bytes <= 255 ? part.bytes / 4 : prefix_characters;
    if (part.needs_prefix)
      list.append("(").append(std::to_string(length)).append(")");
  }
  return list;
}

/// The server cannot wait for less than a second, so the step is watched.
index_plan watched_plan(const std::string& text) {
  return {
    .steps = {
      {.sql = text,
       .find_blockers = oldest_transactions,
       .find_stall = "SELECT state FROM information_schema.processlist "
                     "WHERE state = 'Waiting for table metadata lock' "
                     "AND db <=> DATABASE() AND LOCATE("
                     + surveyor{}.text_literal(text.substr(0, text.find("/*")))
                     + ", info) = 1"}}};
}

/// @param target the names of the index and its table.
index_plan creation_plan(const needed_index& index, const std::string& target,
                         std::vector<index_part> parts) {
  choose_prefixes(parts);
  const auto cut = std::ranges::find_if(parts, &index_part::needs_prefix);
  if (cut != parts.end() && !index.allows_prefix)
    return {.obstacle = "fast claims need all of the column " + cut->name
                        + " in an index, and its type is too long for that; "
                          "change it to a shorter varchar or varbinary"};
  return watched_plan(
    (index.is_unique ? "CREATE UNIQUE INDEX " : "CREATE INDEX ") + target + " ("
    + index_columns(parts) + ") LOCK = NONE");
}

} // namespace

expected<index_plan> online_changes::plan(const index_request& request) const {
  const auto state = read_index_state(request.link, request.index,
                                      list_indexes(request.table), "1");
  if (!state)
    return std::unexpected(state.error());
  if (state->is == index_state::kind::valid)
    return index_plan{};
  const auto table = request.sql.quote_table(request.table);
  const auto name = request.sql.quote(state->name);
  if (state->is == index_state::kind::invalid)
    return watched_plan("ALTER TABLE " + table + " ALTER INDEX " + name
                        + " /*M! NOT IGNORED */ /*!80000 VISIBLE */");
  return read_index_parts(request).transform(
    [&](std::vector<index_part> parts) {
      return creation_plan(request.index, name + " ON " + table,
                           std::move(parts));
    });
}

/// The name of a lock belongs to the whole server, and has 64 characters.
migration_lock online_changes::lock_for_index(const inbox::dialect&,
                                              const table_name& table) const {
  const auto name = "CONCAT('libinbox.index."
                    + stable_hash{}.add_bytes(table.name()).hex() + ".', CRC32("
                    + schema_value(table) + "))";
  return {.is_transactional = false,
          .acquire = "SELECT GET_LOCK(" + name + ", 0)",
          .release = "SELECT RELEASE_LOCK(" + name + ")"};
}

/// With NO_ZERO_DATE, which is on by default, MySQL before 8.0.24 does
/// not change a table in which a time has an expression as its default.
std::string online_changes::set_up_for_user(const server_facts& server) const {
  if (server.product != "MySQL" || !server.version.starts_with("8.0.")
      || std::strtol(server.version.c_str() + 4, nullptr, 10) >= 24)
    return {};
  return std::string{"SET SESSION sql_mode = "} + strict_mode + "; ";
}

} // namespace inbox::mysql
