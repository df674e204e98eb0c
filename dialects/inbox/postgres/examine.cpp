#include "inbox/postgres/examine.hpp"
#include "inbox/sql/key_order.hpp"

#include <algorithm>
#include <array>

#include <nlohmann/json.hpp>

#include "inbox/postgres/citus.hpp"
#include "inbox/postgres/dialect.hpp"
#include "inbox/postgres/hazards.hpp"
#include "inbox/sql/schema.hpp"
#include "inbox/statements/writer.hpp"

namespace inbox::postgres {

using namespace sql;

namespace {

using json = nlohmann::json;
using level = finding::level;

/// The table's number, as an expression.
std::string as_regclass(const check_context& p) {
  return "to_regclass("
         + quoted_text(p.speaks.quote_table(p.of.description.name())) + ")";
}

/// Judges a setting by the value that sessions start with.
finding check_default(const check_context& p, std::string check,
                      const std::string& name,
                      std::span<const std::string_view> fine,
                      const std::string& why) {
  const auto seen = ask(
    p.on, "SELECT reset_val FROM pg_settings WHERE name = '" + name + "'");
  if (!seen)
    return not_told(std::move(check), seen.error());
  return check_setting(std::move(check), seen->value_or(""), fine, why);
}

constexpr std::array<std::string_view, 4> utc{"UTC", "Etc/UTC", "GMT",
                                              "Etc/GMT"};
constexpr std::array<std::string_view, 1> level_of_claims{"read committed"};

/// A time without a zone is in the zone of the session that wrote it.
findings check_times(const check_context& p) {
  findings found;
  for (const auto& c : p.of.description.columns()) {
    if (!can_play(column_type::time, c.role)
        || can_play(column_type::text, c.role))
      continue;
    const auto type = ask(p.on, "SELECT atttypid::regtype::text FROM "
                                "pg_attribute WHERE attrelid = "
                                  + as_regclass(p)
                                  + " AND attname = " + quoted_text(c.name));
    if (type && *type == "timestamp without time zone")
      found.push_back({"times", level::advice,
                       "column \"" + c.name
                         + "\" has no time zone; the library writes UTC, but "
                           "other clients write their own time zone",
                       "ALTER TABLE ... ALTER COLUMN " + p.speaks.quote(c.name)
                         + " TYPE timestamptz USING " + p.speaks.quote(c.name)
                         + " AT TIME ZONE 'UTC'"});
  }
  return found;
}

/// Since Postgres 17 a condition that no row can meet, as a due time that is
/// NULL where it may not be, is planned as no rows at all.
bool is_empty(const json& node) {
  return node.value("One-Time Filter", "") == "false";
}

/// Reads a plan from its top. Below the LIMIT the claim should take rows as
/// they come. A sort above it concerns only the few rows of the claim.
void read_plan(const json& node, bool below_limit, plan& into) {
  const auto type = node.value("Node Type", "");
  below_limit = below_limit || type == "Limit";
  const auto parts = node.value("Plans", json::array());
  if (below_limit && type.ends_with("Sort"))
    into.sorts = into.sorts || !std::ranges::all_of(parts, is_empty);
  if (below_limit && node.contains("Index Name") && into.index.empty())
    into.index = node["Index Name"].get<std::string>();
  for (const auto& below : parts)
    read_plan(below, below_limit, into);
}

/// Explains the claim as for a full table, where it is costly to sort and to
/// read all rows. For a small table the server would do both.
expected<plan> explain(const check_context& p, const statement& claim) {
  auto done = p.on.begin();
  if (done)
    done = p.on
             .execute("SELECT set_config(name, 'off', true) FROM pg_settings "
                      "WHERE name IN ('enable_seqscan', 'enable_sort')",
                      {})
             .transform([](auto&&) {});
  expected<execution> told = done ? p.on.execute(
                               "EXPLAIN (FORMAT JSON) " + claim.text,
                               sample_values(claim, p.of))
                                  : std::unexpected(done.error());
  p.on.roll_back();
  return told.transform([](const execution& e) {
    plan seen;
    const auto text = e.rows->at(0, 0).as_octets().value_or("");
    const auto read = json::parse(text, nullptr, false);
    if (read.is_array() && !read.empty())
      read_plan(read.front().value("Plan", json::object()), false, seen);
    return seen;
  });
}

findings check_claim(const check_context& p) {
  if (p.speaks.is_for_citus()) // the plan is made on the table's node
    return find_unusable_indexes(p, "");
  const auto seen
    = p.speaks.build(without_key_order(p.of)).and_then([&](const auto& set) {
        return explain(p, set->claim(1).text);
      });
  auto found = find_unusable_indexes(p, seen ? seen->index : "");
  // The plan is a consequence of an index that claims cannot use.
  if (std::ranges::count(found, "index", &finding::check) == 0)
    found.push_back(seen ? check_plan(*seen) : not_told("plan", seen.error()));
  return found;
}

findings check_hazards(const check_context& p, const table_name& table) {
  const auto found = find_hazards(p, table, level::fault);
  return found ? *found : findings{not_told("durability", found.error())};
}

/// A partitioned table has no fillfactor; each of its partitions has one.
/// @returns nothing for another table.
std::optional<finding> check_partitions_fillfactor(const check_context& p) {
  const auto fixes = ask(
    p.on, "SELECT COALESCE((SELECT string_agg('ALTER TABLE ' || relid::text || "
          "' SET (fillfactor = 50);', ' ' ORDER BY relid) FROM "
          "pg_partition_tree(t.oid) JOIN pg_class AS c ON c.oid = relid WHERE "
          "c.relkind = 'r' AND NOT EXISTS (SELECT FROM "
          "pg_options_to_table(c.reloptions) WHERE option_name = 'fillfactor' "
          "AND option_value <> '100')), '') FROM pg_class AS t WHERE "
          "t.relkind = 'p' AND t.oid = "
            + as_regclass(p));
  if (!fixes || !*fixes)
    return std::nullopt;
  if (p.of.description.kind() != form::lease || (*fixes)->empty())
    return finding{"fillfactor", level::fine,
                   "needs no change in any partition"};
  return finding{"fillfactor", level::advice,
                 "100 in some partitions; 50 leaves room in each page for the "
                 "lease, and is up to twice as fast",
                 **fixes};
}

/// An update can keep its row in the same page if there is room. A queue
/// updates each row once or twice.
finding check_fillfactor(const check_context& p) {
  if (auto of_partitions = check_partitions_fillfactor(p))
    return *of_partitions;
  const auto seen = ask(
    p.on, "SELECT COALESCE((SELECT option_value FROM "
          "pg_options_to_table(reloptions) WHERE option_name = 'fillfactor'), "
          "'100') FROM pg_class WHERE oid = "
            + as_regclass(p));
  if (!seen)
    return not_told("fillfactor", seen.error());
  const auto percent = seen->value_or("100");
  if (p.of.description.kind() != form::lease || percent != "100")
    return {"fillfactor", level::fine, percent};
  return {"fillfactor", level::advice,
          "100; 50 leaves room in each page for the lease, and is up to twice "
          "as fast",
          "ALTER TABLE " + p.speaks.quote_table(p.of.description.name())
            + " SET (fillfactor = 50);"};
}

/// An index with the id behind other columns finds single rows, too, by reading
/// all of it for each. The server takes it while its statistics say that the
/// table is empty, as they mostly do of a quick queue.
finding check_settlements(const check_context& p) {
  const auto& t = p.of.description;
  const auto advice = p.speaks.claim_index(t);
  if (!advice || advice->create.find(" WHERE ") == std::string::npos)
    return {"settlements", level::fine,
            "finished jobs are looked up by their id"};
  const auto seen = ask(
    p.on, "SELECT i.indexrelid::regclass::text FROM pg_index AS i JOIN "
          "pg_attribute AS a ON a.attrelid = i.indrelid AND a.attnum = "
          "ANY(i.indkey::int2[]) AND a.attnum <> i.indkey[0] WHERE i.indrelid "
          "= "
            + as_regclass(p)
            + " AND i.indpred IS NULL AND NOT i.indisunique AND a.attname = "
            + quoted_text(t.id().name) + " ORDER BY 1 LIMIT 1");
  if (!seen)
    return not_told("settlements", seen.error());
  if (!*seen)
    return {"settlements", level::fine,
            "finished jobs are looked up by their id"};
  return {
    "settlements", level::advice,
    "while the statistics say that the table is empty, the server may scan the "
    "whole index "
      + **seen
      + " for each finished job; a partial index for claims prevents this",
    "DROP INDEX " + **seen + "; " + advice->create};
}

/// Servers before 9.6 cannot answer this.
finding look_at_announcements(const check_context& p) {
  const auto seen = ask(
    p.on, "SELECT round(100 * pg_notification_queue_usage())::integer::text");
  if (!seen)
    return {"announcing", level::fine, "the server does not report them"};
  return check_announcements(std::stoi(seen->value_or("0")));
}

} // namespace

finding check_announcements(int percent) {
  constexpr int many = 10;
  const auto text = "the server's notification queue is "
                    + std::to_string(percent) + "% full";
  if (percent < many)
    return {"announcing", level::fine, text};
  return {"announcing", level::fault,
          text
            + ": a listening connection has been in a transaction for a long "
              "time, and notifications fail once the queue is full",
          "SELECT pid, xact_start, application_name, query FROM "
          "pg_stat_activity WHERE xact_start IS NOT NULL ORDER BY xact_start; "
          "-- and end the one that listens with pg_terminate_backend(pid)"};
}

findings dialect::diagnose(inbox::connection& link,
                           const subscription& s) const {
  const check_context p{link, *this, s};
  auto all = check_claim(p);
  all.append_range(findings{
    check_default(p, "time zone", "TimeZone", utc,
                  "the library's connections use UTC; other clients write "
                  "times without a zone in this zone"),
    check_default(
      p, "isolation", "default_transaction_isolation", level_of_claims,
      "the library's connections use read committed; other clients' writes "
      "at this level may fail with serialization errors"),
    check_fillfactor(p), check_settlements(p), look_at_announcements(p)});
  all.append_range(check_times(p));
  all.append_range(check_side_tables(p));
  if (is_for_citus())
    all.append_range(check_citus_ids(p));
  all.append_range(check_hazards(p, s.description.name()));
  if (const auto dead = s.dead_letter_table())
    all.append_range(check_hazards(p, *dead));
  return all;
}

} // namespace inbox::postgres
