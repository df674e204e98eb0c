#include "inbox/store/claims/old_snapshot.hpp"

namespace inbox::store {

namespace {

constexpr double ordinary_seconds = 2;
constexpr std::int64_t ordinary_transactions = 100;

/// A snapshot counts in its own database, and a transaction id in all of them.
/// Every snapshot is as old as the oldest transaction id, whose owner is the
/// cause and so comes first. A plain VACUUM holds nothing back.
constexpr auto oldest_holder
  = "SELECT kind, id, client, age(held), seconds FROM (SELECT CASE WHEN datid "
    "IS NULL THEN 'replica' ELSE 'transaction' END AS kind, pid::text AS id, "
    "concat_ws(', ', nullif(application_name, ''), 'user ' || usename) AS "
    "client, held, rank, extract(epoch FROM clock_timestamp() - xact_start)"
    "::float8 AS seconds FROM pg_stat_activity, LATERAL (VALUES (backend_xid, "
    "1), (backend_xmin, 2)) AS ids (held, rank) WHERE pid <> pg_backend_pid() "
    "AND (rank = 1 OR datid IS NULL OR datname = current_database()) AND pid "
    "NOT IN (SELECT pid FROM pg_stat_progress_vacuum) "
    "UNION ALL SELECT 'slot', slot_name::text, '', xmin, 2, NULL FROM "
    "pg_replication_slots "
    "UNION ALL SELECT 'prepared transaction', gid, 'user ' || owner, "
    "transaction, 1, extract(epoch FROM clock_timestamp() - prepared) FROM "
    "pg_prepared_xacts) AS holders WHERE held IS NOT NULL "
    "ORDER BY 4 DESC, rank, seconds DESC LIMIT 1";

bool has_vacuum(const executor& tables) {
  return tables.sql.name() == "postgres";
}

} // namespace

expected<std::optional<snapshot_holder>>
find_snapshot_holder(const executor& tables) {
  if (!has_vacuum(tables))
    return std::nullopt;
  return tables.rows(oldest_holder)
    .transform(
      [](const std::vector<row>& found) -> std::optional<snapshot_holder> {
        if (found.empty())
          return std::nullopt;
        const auto& oldest = found.front();
        snapshot_holder holder{
          .kind = text_at(oldest, 0),
          .id = text_at(oldest, 1),
          .client = text_at(oldest, 2),
          .transactions = oldest.at(3).as_integer().value_or(0),
          .seconds = oldest.at(4).as_real()};
        if (holder.seconds ? *holder.seconds < ordinary_seconds
                           : holder.transactions < ordinary_transactions)
          return std::nullopt;
        return holder;
      });
}

expected<std::int64_t> count_dead_versions(const executor& tables) {
  return tables
    .rows("SELECT pg_stat_get_dead_tuples(to_regclass(?::text))",
          {tables.sql.quote_table(*tables.of.name)})
    .transform([](const std::vector<row>& found) {
      return found.front().at(0).as_integer().value_or(0);
    });
}

expected<std::optional<index_size>>
read_primary_key_size(const executor& tables) {
  if (!has_vacuum(tables))
    return std::nullopt;
  return tables
    .rows("SELECT indexrelid::regclass::text, pg_relation_size(indexrelid), "
          "greatest(reltuples::bigint, pg_stat_get_live_tuples(indrelid)) FROM "
          "pg_index JOIN pg_class ON oid = indrelid WHERE indisprimary AND "
          "indrelid = to_regclass(?::text)",
          {tables.sql.quote_table(*tables.of.name)})
    .transform([](const std::vector<row>& found) -> std::optional<index_size> {
      if (found.empty())
        return std::nullopt;
      return index_size{.name = text_at(found.front(), 0),
                        .bytes = found.front().at(1).as_integer().value_or(0),
                        .rows = found.front().at(2).as_integer().value_or(0)};
    });
}

} // namespace inbox::store
