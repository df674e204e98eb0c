#include "inbox/store/key_runs.hpp"

#include <algorithm>

#include "inbox/statements/plan_hints.hpp"
#include "inbox/store/column_arrays.hpp"

namespace inbox::store {

namespace {

/// Outside Postgres each range is a part of a union.
constexpr std::size_t most_union_parts = 64;

/// @param put_value writes what `$N` stands for.
void put_range(sql::writer& out, const table& jobs, const run_query& query,
               const std::function<void(std::size_t)>& put_value) {
  out.text("SELECT ").text(query.columns).text(" FROM ").name(jobs.name());
  if (out.traits().has_index_hints)
    out.text(" IGNORE INDEX (PRIMARY)");
  out.text(" WHERE ");
  std::string_view rest = query.condition;
  for (auto at = rest.find('$'); at < rest.size(); at = rest.find('$')) {
    out.text(rest.substr(0, at));
    put_value(static_cast<std::size_t>(rest[at + 1] - '0'));
    rest.remove_prefix(at + 2);
  }
  out.text(rest).put(sql::prefer_ordered_index(jobs));
  out.text(" ORDER BY " + query.order + " LIMIT ");
  out.text(std::to_string(query.limit));
}

sql::fragment lateral_ranges(const table& jobs, const run_query& query) {
  return [&jobs, &query](sql::writer& out) {
    std::string types;
    std::string names;
    for (std::size_t at = 0; at < query.width; ++at) {
      types += query.values[at].view().as_integer() ? 'i' : 't';
      names += (at == 0 ? "key_" : ", key_") + std::to_string(at);
    }
    out.text("SELECT found.* FROM unnest(");
    out.put(column_arrays(types, query.values));
    out.text(") AS wanted (" + names + "), LATERAL (");
    put_range(out, jobs, query, [&out](std::size_t at) {
      out.text("key_" + std::to_string(at));
    });
    out.text(") AS found");
  };
}

/// It is padded with empty ranges, so that few texts are prepared.
sql::fragment united_ranges(const table& jobs, const run_query& query,
                            std::span<const value> values) {
  return [&jobs, &query, values](sql::writer& out) {
    const auto count = values.size() / query.width;
    const bool is_mysql = out.speaks().name() == "mysql";
    std::size_t parts = 1;
    while (parts < count)
      parts *= 4;
    for (std::size_t part = 0; part < parts; ++part) {
      out.text(part == 0 ? "" : " UNION ALL ");
      out.text(parts == 1 ? "" : is_mysql ? "(" : "SELECT * FROM (");
      put_range(out, jobs, query, [&](std::size_t at) {
        out.bind_value(part < count ? values[(part * query.width) + at]
                                    : value{});
      });
      out.text(parts == 1 ? "" : ")");
    }
  };
}

expected<void> for_each_statement(
  const executor& tables, const run_query& query,
  const std::function<expected<void>(const sql::fragment&)>& run) {
  const auto& jobs = *tables.of.jobs;
  if (tables.traits().has_arrays && !query.values.empty())
    return run(lateral_ranges(jobs, query));
  expected<void> done;
  for (std::span rest{query.values}; done && !rest.empty();) {
    const auto size = std::min(rest.size(), most_union_parts * query.width);
    done = run(united_ranges(jobs, query, rest.first(size)));
    rest = rest.subspan(size);
  }
  return done;
}

} // namespace

/// An equality would let Postgres walk the primary key.
run_query partition_runs(const dialect& sql, const table& jobs,
                         std::string columns, std::size_t limit,
                         std::string_view filter) {
  auto condition = sql.quote(jobs.find(column_role::group)->name);
  condition += sql.name() == "postgres"
                 ? " = $0 AND (partition_key, id) > ($1, $2) AND "
                   "partition_key <= $1"
                 : " = $0 AND partition_key = $1 AND id > $2";
  if (jobs.has(column_role::processed_at))
    condition += " AND finished_at IS NULL";
  if (!filter.empty())
    condition.append(" AND ").append(filter);
  return {.columns = std::move(columns),
          .condition = std::move(condition),
          .order = "partition_key, id",
          .limit = limit,
          .width = 3};
}

sql::fragment any_run(const table& jobs, const run_query& query) {
  return [&jobs, &query](sql::writer& out) {
    for (std::size_t at = 0; at < query.values.size(); at += query.width) {
      out.text(at == 0 ? "(" : " OR (");
      put_range(out, jobs, query, [&](std::size_t offset) {
        out.bind_value(query.values[at + offset]);
      });
      out.text(") IS NOT NULL");
    }
  };
}

expected<std::vector<row>> select_runs(const executor& tables,
                                       const run_query& query) {
  std::vector<row> all;
  const auto select = [&](const sql::fragment& statement) {
    return tables.rows("?", {statement})
      .transform([&all](std::vector<row> found) {
        std::ranges::move(found, std::back_inserter(all));
      });
  };
  return for_each_statement(tables, query, select).transform([&all] {
    return std::move(all);
  });
}

expected<void> read_runs_later(const executor& tables, const run_query& query,
                               const row_reader& on_row) {
  return for_each_statement(tables, query, [&](const sql::fragment& statement) {
    return tables.read("?", {statement}, on_row);
  });
}

} // namespace inbox::store
