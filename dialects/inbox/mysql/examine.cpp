#include "inbox/mysql/examine.hpp"

#include <array>

#include "inbox/mysql/dialect.hpp"
#include "inbox/mysql/keepalive_check.hpp"
#include "inbox/mysql/key_checks.hpp"
#include "inbox/sql/key_order.hpp"
#include "inbox/sql/similar_groups.hpp"
#include "inbox/values/text/letter_case.hpp"

namespace inbox::mysql {

using namespace sql;

namespace {

using level = finding::level;

finding check_binlog(const check_context& p) {
  const auto seen = ask(p.on, "SELECT IF(@@log_bin, @@binlog_format, 'off')");
  if (!seen)
    return not_told("binlog", seen.error());
  const auto format = seen->value_or("off");
  if (format != "STATEMENT")
    return {"binlog", level::fine, format};
  return {"binlog", level::fault,
          "the server logs statements, and refuses writes at READ COMMITTED, "
          "which claims use",
          "SET GLOBAL binlog_format = 'ROW';"};
}

finding check_time_zone(const check_context& p) {
  constexpr std::array<std::string_view, 3> fine{"UTC", "+00:00", "GMT"};
  const auto seen = ask(p.on, "SELECT IF(@@global.time_zone = 'SYSTEM', "
                              "@@system_time_zone, @@global.time_zone)");
  if (!seen)
    return not_told("time zone", seen.error());
  return check_setting(
    "time zone", seen->value_or(""), fine,
    "the library's connections use UTC; other clients' NOW() uses this zone, "
    "so they should write UTC_TIMESTAMP(6)");
}

/// MySQL and MariaDB have different names for this setting.
finding check_isolation(const check_context& p) {
  constexpr std::array<std::string_view, 2> fine{"READ-COMMITTED",
                                                 "REPEATABLE-READ"};
  const auto told = p.on.execute(
    "SHOW GLOBAL VARIABLES WHERE Variable_name IN ('tx_isolation', "
    "'transaction_isolation')",
    {});
  if (!told)
    return not_told("isolation", told.error());
  const auto seen = told->rows->size() == 0
                      ? std::string_view{}
                      : told->rows->at(0, 1).as_octets().value_or("");
  return check_setting("isolation", seen, fine,
                       "the library's connections use READ COMMITTED; other "
                       "clients' writes at this level wait for claims");
}

/// The indexes that the connections' claims use.
claim_indexes indexes_of(const check_context& p) {
  const dialect speaks{product::mysql};
  const auto found_by = [&p](const std::string& query) {
    return query.empty() ? ""
                         : ask(p.on, query).value_or(std::nullopt).value_or("");
  };
  return {.claim = found_by(speaks.find_claim_index(p.of.description)),
          .id = !found_by(find_settings_against_join).empty()
                  ? ""
                  : found_by(speaks.find_id_index(p.of.description))};
}

/// @param variable a result of `find_settings_against_join`.
std::string assignment_allowing_join(const std::string& variable) {
  if (variable == "optimizer_switch")
    return "optimizer_switch = 'derived_merge=on'";
  if (variable == "sql_big_selects")
    return "max_join_size = DEFAULT";
  return variable + " = OFF";
}

/// MariaDB keeps the locks of the rows that a claim without its join passes.
findings check_claim_locks(const check_context& context, product server) {
  if (server != product::mariadb
      || context.of.description.kind() != form::lease)
    return {};
  const auto setting = ask(context.on, find_settings_against_join);
  if (!setting)
    return {not_told("claim locks", setting.error())};
  const auto name = setting->value_or("");
  if (name.empty())
    return {};
  return {{.check = "claim locks",
           .how = level::advice,
           .text = "a server setting makes claims lock running jobs, so under "
                   "load a lease can expire and its job run again; change the "
                   "setting, and restart the workers",
           .fix = "SET GLOBAL " + assignment_allowing_join(name) + ";"}};
}

/// The value in the column of that name, whatever its case.
std::string cell(const row_set& rows, std::size_t at, std::string_view name) {
  const auto& columns = rows.columns();
  for (std::size_t c = 0; c < columns.size(); ++c)
    if (equal_ignoring_case(columns[c], name))
      return rows.at(at, c).to_display();
  return {};
}

finding check_claim(const check_context& p) {
  const auto indexes = indexes_of(p);
  const auto set = dialect{product::mysql}.build(without_key_order(p.of),
                                                 indexes);
  if (!set)
    return not_told("plan", set.error());
  const auto& claim = (*set)->claim(1).text;
  // MySQL may be set up to answer with a tree, which has no such columns.
  const auto told = p.on.execute("EXPLAIN FORMAT = TRADITIONAL " + claim.text,
                                 sample_values(claim, p.of));
  if (!told)
    return not_told("plan", told.error());
  plan seen{.index = indexes.claim};
  for (std::size_t at = 0; at < told->rows->size(); ++at)
    seen.sorts = seen.sorts
                 || cell(*told->rows, at, "Extra").find("filesort")
                      != std::string::npos;
  return check_plan(seen);
}

/// Checkpoints, counts of children and ingested ids must commit with their
/// jobs.
findings check_own_engines(const check_context& p) {
  const auto& schema = p.of.description.name().schema();
  const std::array in_schema{schema.empty() ? value{} : value{schema}};
  const auto tables = p.on.execute(
    "SELECT t.table_name, e.engine FROM information_schema.tables AS t JOIN "
    "information_schema.engines AS e ON e.engine = t.engine WHERE "
    "t.table_schema = COALESCE(?, DATABASE()) AND e.transactions <> 'YES' AND "
    "t.table_name IN ('inbox_children', 'inbox_control', 'inbox_fan_outs', "
    "'inbox_ingested', 'inbox_messages', 'inbox_rates', 'inbox_replies', "
    "'inbox_steps') ORDER BY 1",
    in_schema);
  if (!tables)
    return {not_told("engine", tables.error())};
  findings found;
  for (std::size_t at = 0; at < tables->rows->size(); ++at) {
    const auto name = *table_name::make(
      schema, std::string{tables->rows->at(at, 0).as_octets().value_or("")});
    found.push_back(
      {.check = "engine",
       .how = level::fault,
       .text = name.qualified() + " uses the engine "
               + tables->rows->at(at, 1).to_display()
               + ", which has no transactions, so its rows outlive a rollback",
       .fix = "ALTER TABLE " + p.speaks.quote_table(name)
              + " ENGINE = InnoDB;"});
  }
  return found;
}

} // namespace

findings dialect::diagnose(inbox::connection& link,
                           const subscription& s) const {
  const check_context p{link, *this, s};
  findings all{check_claim(p), check_binlog(p), check_time_zone(p),
               check_isolation(p)};
  std::ranges::move(check_claim_locks(p, of_), std::back_inserter(all));
  std::ranges::move(check_own_engines(p), std::back_inserter(all));
  std::ranges::move(check_keepalive(link), std::back_inserter(all));
  std::ranges::move(check_unique_key(p, of_), std::back_inserter(all));
  std::ranges::move(check_similar_groups(p), std::back_inserter(all));
  if (claim_index(s.description) && indexes_of(p).claim.empty())
    std::ranges::move(check_hidden_indexes(p, of_), std::back_inserter(all));
  return all;
}

} // namespace inbox::mysql
