#include "inbox/store/control/rates.hpp"

#include <algorithm>
#include <bit>
#include <map>

#include "inbox/statements/conditions.hpp"
#include "inbox/store/column_arrays.hpp"
#include "inbox/store/key_match.hpp"
#include "inbox/store/resolved_table.hpp"
#include "inbox/values/text/lists.hpp"
#include "inbox/values/text/numbers.hpp"

namespace inbox::store {

namespace {

/// Times are microseconds since 1970, and `free_at` is a list of them. An
/// upsert can compare only with columns, so `expected_stamp` is one.
constexpr auto rates_table = "CREATE TABLE IF NOT EXISTS {inbox_rates} (\n"
                             "  id BIGINT NOT NULL,\n"
                             "  stamp BIGINT NOT NULL,\n"
                             "  expected_stamp BIGINT NOT NULL,\n"
                             "  all_free_at BIGINT NOT NULL,\n"
                             "  prune_at BIGINT NOT NULL,\n"
                             "  free_at {text:255} NOT NULL,\n"
                             "  PRIMARY KEY (id)?\n){options}{spare_room}";

constexpr auto insert_rates = "INSERT INTO {inbox_rates} (id, stamp, "
                              "expected_stamp, all_free_at, prune_at, free_at)";
constexpr std::size_t rate_columns = 6;

/// In id order, in which all processes lock the rows.
using rates_by_id = std::map<std::int64_t, const rate_row*>;

/// Rounds up to a grid of 8 seconds that differs for each row. Most writes of a
/// busy key then leave the index alone.
std::int64_t rate_prune_time(std::int64_t id, std::int64_t free_at) {
  constexpr std::int64_t mask = (1 << 23) - 1;
  return free_at + (((id & mask) - free_at) & mask);
}

std::vector<value> rate_values(const rates_by_id& rows, std::int64_t new_stamp,
                               std::int64_t idle_at) {
  std::vector<value> values;
  for (const auto& [id, rate] : rows) {
    std::string times;
    std::int64_t last = 0;
    for (const auto time : rate->free_at) {
      const std::int64_t count = time.time_since_epoch().count();
      times.append(times.empty() ? "" : " ").append(std::to_string(count));
      last = std::max(last, count);
    }
    values.insert(values.end(),
                  {id, new_stamp, rate->stamp, last,
                   rate_prune_time(id, std::max(last, idle_at)), times});
  }
  return values;
}

rate_row to_rate_row(const row& found) {
  rate_row rate{.id = found.at(0).as_integer().value_or(0),
                .stamp = found.at(1).as_integer().value_or(0)};
  for (auto rest = found.at(2).as_octets().value_or(""); !rest.empty();) {
    const auto count = leading_number<std::int64_t>(take_until(rest, ' '));
    rate.free_at.emplace_back(duration{count.value_or(0)});
  }
  return rate;
}

/// A refused row is assigned its own values, so that RETURNING includes it.
///
/// MySQL assigns from left to right, and later assignments see the new values.
/// So the columns of the condition come last, and `all_free_at` follows the
/// `free_at` that the row has by then.
sql::fragment swap_rates_on_conflict(std::int64_t idle_at) {
  return [idle_at](sql::writer& out) {
    const auto proposed = [&out](const std::string& column) {
      return out.traits().has_on_duplicate_key ? "VALUES(" + column + ")"
                                               : "excluded." + column;
    };
    const auto assign = [&](const std::string& column,
                            const std::string& alternative) {
      out.text(column + " = CASE WHEN inbox_rates.stamp = ")
        .text(proposed("expected_stamp") + " OR inbox_rates.all_free_at <= ")
        .bind_value(idle_at)
        .text(alternative + " THEN " + proposed(column))
        .text(" ELSE inbox_rates." + column + " END");
    };
    out.put(on_conflict(out.speaks(), "", "(id) DO UPDATE SET "));
    for (const auto* column : {"free_at", "prune_at", "stamp"}) {
      assign(column, "");
      out.text(", ");
    }
    assign("all_free_at", " OR inbox_rates.free_at = " + proposed("free_at"));
  };
}

/// `executor::insert` sends powers of two, up to 128 rows. Repeating the last
/// row changes nothing, and saves it the small statements at the end.
void pad_rate_values(std::vector<value>& values) {
  for (auto rest = values.size() / rate_columns % 128;
       rest > 0 && !std::has_single_bit(rest); ++rest)
    for (std::size_t column = 0; column < rate_columns; ++column)
      values.push_back(values[values.size() - rate_columns]);
}

expected<std::vector<row>> swap_rates(const executor& tables,
                                      std::vector<value> values,
                                      const sql::fragment& ending) {
  const std::string head = insert_rates;
  // Citus cannot bind a value in the ON CONFLICT of an INSERT ... SELECT.
  if (tables.traits().has_arrays && !tables.sql.is_for_citus())
    return tables.rows(
      head + " SELECT * FROM unnest(?)? RETURNING id, stamp, free_at",
      {column_arrays("iiiiit", values), ending});
  std::vector<value> ids;
  for (std::size_t at = 0; at < values.size(); at += rate_columns)
    ids.push_back(values[at]);
  if (tables.traits().has_on_duplicate_key) // It accepts a repeated row.
    pad_rate_values(values);
  const auto write_and_read = [&] {
    return tables.insert(head + " VALUES ??", rate_columns, values, ending)
      .and_then([&] {
        return select_matching(
          tables, "id, stamp, free_at",
          {.table = "{inbox_rates}", .condition = "id = ?", .values = ids});
      });
  };
  return repeat_after_conflict(
    [&] { return transact(tables.database, write_and_read); });
}

} // namespace

/// Concurrent upserts would fail on a second unique index. SQLite has none of
/// those, and no other way to declare an index inside its table.
std::vector<std::string> rates_ddl(const dialect& sql, const table_name& jobs) {
  const auto create = [&](const char* index) {
    return write(sql, jobs, rates_table, {sql::literal(index)}).text;
  };
  if (sql.name() == "mysql")
    return {create(",\n  KEY (prune_at)")};
  if (sql.name() != "postgres")
    return {create(",\n  UNIQUE (prune_at, id)")};
  return {create(""), write(sql, jobs,
                            "CREATE INDEX IF NOT EXISTS inbox_rates_prune ON "
                            "{inbox_rates} (prune_at)")
                        .text};
}

expected<table_name> resolve_for_rates(const executor& tables) {
  return resolve_table(tables.database, tables.sql, *tables.of.name)
    .transform([&tables](const std::optional<resolved_table>& found) {
      return found ? found->name : *tables.of.name;
    });
}

expected<std::vector<rate_row>> exchange_rates(const executor& tables,
                                               std::span<const rate_row> rows,
                                               std::int64_t new_stamp,
                                               time_point idle_at) {
  std::vector<rate_row> results;
  if (rows.empty())
    return results;
  rates_by_id sorted;
  for (const auto& rate : rows)
    sorted.emplace(rate.id, &rate);
  const auto idle = idle_at.time_since_epoch().count();
  const auto found = swap_rates(tables, rate_values(sorted, new_stamp, idle),
                                swap_rates_on_conflict(idle));
  if (!found)
    return std::unexpected(found.error());
  std::map<std::int64_t, const row*> stored;
  for (const auto& one : *found)
    stored.emplace(one.at(0).as_integer().value_or(0), &one);
  for (const auto& rate : rows) {
    const auto* one = stored[rate.id];
    results.push_back(one ? to_rate_row(*one) : rate_row{.id = rate.id});
  }
  return results;
}

} // namespace inbox::store
