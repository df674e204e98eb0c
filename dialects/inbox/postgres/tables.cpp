#include "inbox/postgres/examine.hpp"

#include <utility>

#include "inbox/postgres/citus.hpp"
#include "inbox/postgres/dialect.hpp"
#include "inbox/postgres/hazards.hpp"
#include "inbox/sql/tables.hpp"
#include "inbox/store/executor.hpp"

namespace inbox::postgres {

using namespace sql;

namespace {

using level = finding::level;

/// How values of these types read. Any other type, such as an enumeration, is
/// not judged.
constexpr type_name types[] = {
  {"int2", value_kind::integer},     {"int4", value_kind::integer},
  {"int8", value_kind::integer},     {"oid", value_kind::integer},
  {"float4", value_kind::real},      {"float8", value_kind::real},
  {"numeric", value_kind::decimal},  {"bool", value_kind::boolean},
  {"text", value_kind::text},        {"varchar", value_kind::text},
  {"bpchar", value_kind::text},      {"name", value_kind::text},
  {"uuid", value_kind::text},        {"bytea", value_kind::bytes},
  {"json", value_kind::json},        {"jsonb", value_kind::json},
  {"timestamptz", value_kind::time}, {"timestamp", value_kind::time},
  {"date", value_kind::time},
};

/// A domain is told of by the type that it is made of. $2 is false for the
/// dead-letter table. There a unique id makes the move look for a free one,
/// which a role without SELECT cannot do.
constexpr auto columns_query = R"(
SELECT a.attname::text, format_type(a.atttypid, a.atttypmod),
  (WITH RECURSIVE made_of AS (
     SELECT typname, typbasetype FROM pg_type WHERE oid = a.atttypid
     UNION ALL SELECT t.typname, t.typbasetype
       FROM made_of AS m JOIN pg_type AS t ON t.oid = m.typbasetype)
   SELECT typname::text FROM made_of WHERE typbasetype = 0),
  COALESCE(pg_get_expr(d.adbin, d.adrelid), ''), NOT a.attnotnull,
  a.atthasdef OR a.attidentity <> '', a.attidentity = 'a' OR a.attgenerated <> '',
  EXISTS (SELECT 1 FROM pg_index AS i WHERE i.indrelid = a.attrelid
    AND i.indisunique AND i.indnkeyatts = 1 AND i.indkey[0] = a.attnum)
  AND ($2 OR has_column_privilege(a.attrelid, a.attnum, 'SELECT')),
  (SELECT provolatile = 'i' FROM pg_proc WHERE oid = COALESCE(
    (SELECT NULLIF(castfunc, 0) FROM pg_cast
     WHERE castsource = a.atttypid AND casttarget = 'text'::regtype),
    (SELECT typoutput::oid FROM pg_type WHERE oid = a.atttypid)))
FROM pg_attribute AS a
LEFT JOIN pg_attrdef AS d ON d.adrelid = a.attrelid AND d.adnum = a.attnum
WHERE a.attrelid = to_regclass($1) AND a.attnum > 0 AND NOT a.attisdropped
ORDER BY a.attnum)";

/// The role's rights, then whether row security lets it do the same, and then
/// what keeps rows from being changed or deleted.
constexpr auto table_query = R"(
SELECT quote_ident(current_user), has_any_column_privilege(c.oid, 'SELECT'),
  has_any_column_privilege(c.oid, 'UPDATE'),
  has_table_privilege(c.oid, 'DELETE'),
  has_any_column_privilege(c.oid, 'INSERT'),
  row_security_active(c.oid),
  p.commands LIKE '%r%', p.commands LIKE '%w%', p.commands LIKE '%d%',
  p.commands LIKE '%a%',
  CASE c.relreplident WHEN 'f' THEN true WHEN 'n' THEN false ELSE EXISTS (
    SELECT 1 FROM pg_index AS i WHERE i.indrelid = c.oid
    AND CASE c.relreplident WHEN 'd' THEN i.indisprimary
                            ELSE i.indisreplident END) END
  OR NOT EXISTS (SELECT 1 FROM pg_publication_tables AS t
    JOIN pg_publication AS p USING (pubname)
    WHERE t.schemaname = n.nspname AND t.tablename = c.relname
    AND (p.pubupdate OR p.pubdelete)),
  (SELECT quote_ident(k.relname) FROM pg_index AS i
   JOIN pg_class AS k ON k.oid = i.indexrelid WHERE i.indrelid = c.oid
   AND i.indisunique AND i.indisvalid AND i.indimmediate
   AND i.indpred IS NULL AND i.indexprs IS NULL AND NOT EXISTS (
     SELECT 1 FROM pg_attribute AS a WHERE a.attrelid = c.oid
     AND a.attnum = ANY (i.indkey) AND NOT a.attnotnull) LIMIT 1),
  (SELECT string_agg(DISTINCT f.conrelid::regclass::text, ', ')
   FROM pg_constraint AS f WHERE f.contype = 'f' AND f.confrelid = c.oid
   AND f.conparentid = 0 AND f.confdeltype IN ('a', 'r')),
  quote_ident(n.nspname), quote_ident(c.relname)
FROM pg_class AS c JOIN pg_namespace AS n ON n.oid = c.relnamespace
CROSS JOIN LATERAL (
  SELECT COALESCE(string_agg(CASE p.polcmd WHEN '*' THEN 'rwda'
                             ELSE p.polcmd::text END, ''), '') AS commands
  FROM pg_policy AS p WHERE p.polrelid = c.oid AND p.polpermissive
  AND EXISTS (SELECT 1 FROM unnest(p.polroles) AS r
              WHERE r = 0 OR pg_has_role(r, 'USAGE'))) AS p
WHERE c.oid = to_regclass($1))";

/// The library's other tables in the schema of $1 that have row security.
constexpr auto side_tables_query = R"(
SELECT c.relname::text FROM pg_class AS c JOIN pg_class AS queue
  ON queue.oid = to_regclass($1) AND c.relnamespace = queue.relnamespace
WHERE c.relname IN ('inbox_children', 'inbox_control', 'inbox_fan_outs',
  'inbox_ingested', 'inbox_messages', 'inbox_processes', 'inbox_rates',
  'inbox_replies', 'inbox_steps', 'inbox_workflow_versions', 'seen_messages')
AND row_security_active(c.oid) ORDER BY 1)";

/// Everything of a table that the examination judges, up to its name.
constexpr auto version_query = R"(
SELECT md5(ROW(c.oid, c.relpersistence, c.relrowsecurity, c.relreplident,
  c.relacl, ARRAY(
    SELECT ROW(attname, atttypid, atttypmod, attnotnull, atthasdef, attidentity,
               attgenerated, attcollation, attacl)
    FROM pg_attribute WHERE attrelid = c.oid AND attnum > 0 ORDER BY attnum),
  ARRAY(SELECT indexrelid FROM pg_index WHERE indrelid = c.oid ORDER BY 1),
  ARRAY(SELECT oid FROM pg_policy WHERE polrelid = c.oid ORDER BY 1))::text)
FROM pg_class AS c WHERE c.oid = )";

std::vector<stored_column> stored_columns_in(const row_set& rows) {
  constexpr std::size_t has_immutable_text = 8;
  auto columns = columns_from(rows, types);
  for (std::size_t at = 0; at < columns.size(); ++at)
    columns[at].has_indexable_text
      = rows.at(at, has_immutable_text).as_boolean().value_or(true);
  return columns;
}

struct command {
  std::string_view name;
  std::size_t right;  ///< the column of the answer that tells the right
  std::size_t policy; ///< the column that tells what row security lets it do
};

constexpr command select_rows{.name = "SELECT", .right = 1, .policy = 6};
constexpr command update_rows{.name = "UPDATE", .right = 2, .policy = 7};
constexpr command delete_rows{.name = "DELETE", .right = 3, .policy = 8};
constexpr command insert_rows{.name = "INSERT", .right = 4, .policy = 9};

std::vector<command> commands_of(const table_use& how) {
  std::vector all{how.is_queue ? select_rows : insert_rows};
  if (how.updates)
    all.push_back(update_rows);
  if (how.deletes)
    all.push_back(delete_rows);
  return all;
}

class table_judge {
public:
  table_judge(const row_set& told, const table_name& of, const table_use& how)
    : told_{told}, name_{of.qualified()}, of_{of}, how_{how} {}

  findings judge() const {
    findings found;
    if (const auto missing = commands_without(&command::right);
        !missing.empty())
      found.push_back(no_right(missing));
    else if (is(row_security))
      found.push_back(judge_policies(commands_without(&command::policy)));
    if (how_.is_queue && !is(has_identity))
      found.push_back(no_identity());
    if (how_.deletes)
      found.append_range(check_references(of_, text(references)));
    return found;
  }

  /// A role's tasks are unknown here, so its privileges tell what it needs.
  [[nodiscard]] std::optional<finding> judge_side_table() const {
    bool is_used = false;
    std::string without;
    for (const auto& c : {select_rows, insert_rows, update_rows, delete_rows}) {
      is_used = is_used || is(c.right);
      if (is(c.right) && !is(c.policy))
        without.append(without.empty() ? "" : ", ").append(c.name);
    }
    return is_used ? std::optional{judge_policies(without)} : std::nullopt;
  }

  static constexpr std::size_t row_security = 5;

private:
  static constexpr std::size_t has_identity = 10;
  static constexpr std::size_t identity_index = 11;
  static constexpr std::size_t references = 12;
  static constexpr std::size_t quoted_schema = 13;
  static constexpr std::size_t quoted_table = 14;

  bool is(std::size_t column) const {
    return told_.at(0, column).as_boolean().value_or(false);
  }
  std::string text(std::size_t column) const {
    return std::string{told_.at(0, column).as_text().value_or("")};
  }

  std::string sql_name() const {
    return (of_.schema().empty() ? "" : text(quoted_schema) + ".")
           + text(quoted_table);
  }

  /// The commands that the server keeps from the role, as "UPDATE, DELETE".
  std::string commands_without(std::size_t command::*needed) const {
    std::string names;
    for (const auto& c : commands_of(how_))
      if (!is(c.*needed))
        names.append(names.empty() ? "" : ", ").append(c.name);
    return names;
  }

  finding no_right(const std::string& commands) const {
    return {"rights", level::fault,
            "the role " + text(0) + " lacks the right to " + commands + " on "
              + name_,
            "GRANT " + commands + " ON " + sql_name() + " TO " + text(0)};
  }

  /// The server reports no error for a hidden row. The queue looks empty, or a
  /// row that was done stays in it (F04).
  finding judge_policies(const std::string& without) const {
    const auto whose = "row level security of " + name_
                       + " is active for the role " + text(0);
    if (without.empty())
      return {"row security", level::advice,
              whose + ": a row that its policies hide is never served",
              "give the role BYPASSRLS, unless this is intended"};
    return {"row security", level::fault,
            whose + ", and no policy lets it " + without + " any row",
            "CREATE POLICY inbox ON " + sql_name() + " TO " + text(0)
              + " USING (true), or give the role BYPASSRLS"};
  }

  /// The server refuses a write to such a table only when it is tried (F03).
  finding no_identity() const {
    const auto index = text(identity_index);
    return {"replication", level::fault,
            name_
              + " is published and has no replica identity, so the server "
                "refuses to update or delete its rows",
            "ALTER TABLE " + sql_name() + " REPLICA IDENTITY "
              + (index.empty() ? "FULL" : "USING INDEX " + index)};
  }

  const row_set& told_;
  std::string name_;
  const table_name& of_;
  const table_use& how_;
};

} // namespace

findings check_side_tables(const check_context& p) {
  const auto& queue = p.of.description.name();
  const auto run = [&p](const char* query, const table_name& which) {
    const value name{p.speaks.quote_table(which)};
    return p.on.execute(query, {&name, 1});
  };
  const auto tables = run(side_tables_query, queue);
  if (!tables)
    return {not_told("row security", tables.error())};
  findings found;
  for (std::size_t at = 0; at < tables->rows->size(); ++at) {
    const auto name = store::own_table(
      queue, tables->rows->at(at, 0).as_text().value_or(""));
    const auto facts = run(table_query, name);
    if (!facts)
      return {not_told("row security", facts.error())};
    if (facts->rows->size() == 0) // dropped meanwhile
      continue;
    if (auto hidden = table_judge{*facts->rows, name, {}}.judge_side_table())
      found.push_back(std::move(*hidden));
  }
  return found;
}

expected<table_facts> look_at(const check_context& p, const table_name& which) {
  const value name{p.speaks.quote_table(which)};
  const auto use = use_of(p.of, which);
  const value values[] = {name, value{use.is_queue}};
  const auto columns = p.on.execute(columns_query, values);
  if (!columns)
    return std::unexpected(columns.error());
  if (columns->rows->size() == 0)
    return missing_table(which);
  const auto told = p.on.execute(table_query, {&name, 1});
  if (!told)
    return std::unexpected(told.error());
  if (told->rows->size() == 0) // a migration renamed it after the first query
    return missing_table(which);
  const auto hazards = find_hazards(p, which, level::advice);
  if (!hazards)
    return std::unexpected(hazards.error());
  table_facts facts{stored_columns_in(*columns->rows),
                    table_judge{*told->rows, which, use}.judge()};
  if (use.is_queue && p.speaks.is_for_citus()) {
    const auto placement = check_citus_placement(p);
    if (!placement)
      return std::unexpected(placement.error());
    facts.found.insert(facts.found.begin(), placement->begin(),
                       placement->end());
  }
  // On Citus no rows are read, because the table's node may be down.
  if (use.is_queue && is_healthy(facts.found))
    std::ranges::move(
      check_first_attempt(p, facts.columns, !p.speaks.is_for_citus()),
      std::back_inserter(facts.found));
  // The service may not use those tables, so only the doctor reports errors.
  if (use.is_queue
      && told->rows->at(0, table_judge::row_security)
           .as_boolean()
           .value_or(false))
    for (auto& hidden : check_side_tables(p))
      if (std::exchange(hidden.how, level::advice) == level::fault)
        facts.found.push_back(std::move(hidden));
  std::ranges::copy(*hazards, std::back_inserter(facts.found));
  return facts;
}

/// The name is a literal, because a statement with values would be prepared,
/// and could push the statements of many queues out of the cache.
expected<std::string> read_schema_version(inbox::connection& on,
                                          const table_name& which) {
  const auto name = quoted_text(dialect{}.quote_table(which));
  return ask(on, version_query + ("to_regclass(" + name + ")"))
    .transform([](const auto& version) { return version.value_or(""); });
}

} // namespace inbox::postgres
