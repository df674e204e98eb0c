#include "inbox/store/claims/waiting_jobs.hpp"

#include <algorithm>

#include "inbox/statements/conditions.hpp"
#include "inbox/statements/exact_text.hpp"
#include "inbox/statements/plan_hints.hpp"

namespace inbox::store {

namespace {

/// Every claim looks up the head of each old key.
constexpr std::size_t max_old_keys = 200;
/// Bounds the work of a floor that has too many old keys to rise.
constexpr std::int64_t max_floor_step = 50'000;

/// Postgres positions an index scan by a row comparison, and MySQL by an OR.
sql::fragment is_at_or_after(const claim_position& position) {
  return [&position](sql::writer& out) {
    if (!position.due)
      return;
    if (out.speaks().name() == "postgres") {
      out.text(" AND (run_at, id) >= (").bind_value(*position.due).text(", ");
      out.bind_value(position.id).text(")");
      return;
    }
    out.text(" AND (run_at > ").bind_value(*position.due);
    out.text(" OR (run_at = ").bind_value(*position.due);
    out.text(" AND id >= ").bind_value(position.id).text("))");
  };
}

/// @param heads of the keys with a job below `target`, lowest first.
key_floor floor_from(const std::vector<row>& heads, std::int64_t target) {
  key_floor floor{.id = target};
  for (const auto& head : heads) {
    const auto id = head.at(1).as_integer().value_or(lowest_id);
    if (floor.old_keys.size() < max_old_keys)
      floor.old_keys.push_back({.key = text_at(head, 0), .head = id});
    else
      floor.id = id;
  }
  return floor;
}

/// Begins an ORDER BY; empty for the outbox.
sql::fragment priority_first(const executor& tables) {
  return sql::expression(tables.of.jobs->find(column_role::priority), "$, ");
}

sql::fragment lowest_heads() {
  return sql::literal("GROUP BY 1 ORDER BY 2 LIMIT "
                      + std::to_string(max_old_keys + 1));
}

} // namespace

expected<std::set<std::int64_t>> read_priorities(const executor& tables) {
  std::set<std::int64_t> found;
  while (found.size() < claim_start::max_marks) {
    const sql::fragment after_last = [&found](sql::writer& out) {
      if (!found.empty())
        out.text(" AND priority > ").bind_value(*found.rbegin());
    };
    const auto next = tables.rows(
      "SELECT priority FROM {jobs} WHERE ? AND {unfinished}? ORDER BY {group}, "
      "priority LIMIT 1",
      {sql::of_group_for_range(*tables.of.jobs), after_last});
    if (!next)
      return std::unexpected(next.error());
    if (next->empty()
        || !found.insert(next->front().at(0).as_integer().value_or(0)).second)
      break;
  }
  return found;
}

expected<std::set<std::int64_t>> read_priority_below(const executor& tables,
                                                     std::int64_t priority) {
  return tables
    .rows("SELECT priority FROM {jobs} WHERE ? AND {unfinished} AND priority < "
          "? ORDER BY {group} DESC, priority DESC LIMIT 1",
          {sql::of_group_for_range(*tables.of.jobs), priority})
    .transform([](const std::vector<row>& found) {
      std::set<std::int64_t> below;
      for (const auto& job : found)
        below.insert(job.at(0).as_integer().value_or(0));
      return below;
    });
}

expected<std::optional<claim_position>>
find_first_waiting(const executor& tables, const priority_mark& from,
                   const waiting_filter& filter) {
  const sql::fragment conditions = [&](sql::writer& out) {
    if (tables.of.jobs->has(column_role::priority))
      out.text(" AND priority = ").bind_value(from.priority);
    if (filter.free_at)
      out.text(" AND (locked_until IS NULL OR locked_until <= ")
        .bind_value(*filter.free_at)
        .text(")");
    if (filter.key_floor != lowest_id)
      out.text(" AND (partition_key IS NULL OR id >= ")
        .bind_value(filter.key_floor)
        .text(")");
    out.put(sql::prefer_ordered_index(*tables.of.jobs));
  };
  return tables
    .rows("SELECT run_at, id FROM {jobs} WHERE ? AND {unfinished}?? ORDER BY "
          "{group}, ?run_at, id LIMIT 1",
          {sql::of_group_for_range(*tables.of.jobs), conditions,
           is_at_or_after(from.position), priority_first(tables)})
    .transform(
      [](const std::vector<row>& found) -> std::optional<claim_position> {
        if (found.empty())
          return std::nullopt;
        // Not every time before 1970 can be bound again, such as -infinity.
        const auto due = found.front().at(0).as_time();
        if (due < time_point{})
          return claim_position{};
        return claim_position{
          .due = due,
          .id = found.front().at(1).as_integer().value_or(lowest_id)};
      });
}

expected<std::uint32_t> count_unfinished(const executor& tables,
                                         std::uint32_t most) {
  return tables
    .rows("SELECT count(*) FROM (SELECT 1 FROM {jobs} WHERE {in_queue} AND "
          "{unfinished} LIMIT ?) AS jobs",
          {sql::literal(std::to_string(most))})
    .transform([](const std::vector<row>& count) {
      return static_cast<std::uint32_t>(
        count.at(0).at(0).as_integer().value_or(0));
    });
}

/// An INSERT locks the table before it draws an id, and nextval locks the
/// sequence. Both locks are released after the commit has become visible.
expected<table_writers> read_writers(const executor& tables) {
  const auto name = tables.sql.quote_table(*tables.of.name);
  return tables
    .rows("SELECT concat(pg_postmaster_start_time(), pg_relation_filenode(jobs)"
          "), virtualtransaction, pid, (SELECT CASE WHEN seqcache > 1 THEN 0 "
          "WHEN has_sequence_privilege(seqrelid, 'SELECT, USAGE') THEN "
          "pg_sequence_last_value(seqrelid) ELSE seqmax END FROM pg_sequence "
          "WHERE seqrelid = ids) FROM (SELECT to_regclass(?::text) AS jobs"
          ", to_regclass(pg_get_serial_sequence(?::text, 'id')) AS ids) AS t "
          "LEFT JOIN pg_locks ON relation IN (jobs, ids) "
          "AND mode = 'RowExclusiveLock' AND database = "
          "(SELECT oid FROM pg_database WHERE datname = current_database())",
          {name, name})
    .transform([](const std::vector<row>& locks) {
      table_writers writers;
      for (const auto& lock : locks) {
        writers.incarnation = text_at(lock, 0);
        writers.last_id = lock.at(3).as_integer().value_or(0);
        if (lock.at(1).is_null())
          continue;
        writers.transactions.insert(text_at(lock, 1));
        writers.has_prepared = writers.has_prepared || lock.at(2).is_null();
      }
      return writers;
    });
}

/// IS TRUE leaves the planner only the primary key for the range of ids. The
/// subqueries hide the number of old keys, whose estimated cost would make the
/// server compile the statement behind a pooler.
expected<key_floor> raise_floor(const executor& tables, const key_floor& from,
                                std::int64_t target) {
  using enum claim_start::part;
  target = std::clamp(target, from.id, from.id + max_floor_step);
  const claim_start old{{{}}, from};
  return tables
    .rows("SELECT partition_key, min(id) FROM (SELECT partition_key, id FROM "
          "{jobs} WHERE id >= ? AND id < ? AND ({in_queue} AND {unfinished} "
          "AND partition_key IS NOT NULL) IS TRUE UNION ALL SELECT head.* FROM "
          "unnest((SELECT ?::text[]), (SELECT ?::bigint[])) "
          "AS known (old_key, old_head), "
          "LATERAL (SELECT partition_key, id FROM {jobs} WHERE {in_queue} AND "
          "{unfinished} AND (partition_key, id) >= (old_key, old_head) AND "
          "partition_key <= old_key? ORDER BY partition_key, id LIMIT 1) AS "
          "head WHERE head.id < ?) AS jobs ?",
          {from.id, target, value::copy_of(old.at(old_keys)),
           value::copy_of(old.at(old_heads)),
           sql::prefer_ordered_index(*tables.of.jobs), target, lowest_heads()})
    .transform(
      [target](const auto& heads) { return floor_from(heads, target); });
}

/// The order selects the claim index, which meets finished jobs in the order
/// of their pages. The key index would read a page for each of them.
expected<key_floor> find_floor(const executor& tables, std::int64_t target) {
  return tables
    .rows("SELECT partition_key, min(id) FROM (SELECT partition_key, id FROM "
          "{jobs} WHERE {in_queue} AND {unfinished} ORDER BY ?run_at, id "
          "OFFSET 0) AS jobs WHERE partition_key IS NOT NULL AND id < ? ?",
          {priority_first(tables), target, lowest_heads()})
    .transform(
      [target](const auto& heads) { return floor_from(heads, target); });
}

} // namespace inbox::store
