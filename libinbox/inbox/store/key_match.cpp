#include "inbox/store/key_match.hpp"

#include <algorithm>
#include <bit>

#include "inbox/store/column_arrays.hpp"

namespace inbox::store {

namespace {

std::size_t key_width(const key_match& keys) {
  return static_cast<std::size_t>(std::ranges::count(keys.condition, '?'));
}

/// A Postgres array for each `?`.
sql::fragment key_arrays(const key_match& keys) {
  std::string types;
  for (const auto& key : keys.values.first(key_width(keys)))
    types += key.view().as_integer() ? 'i' : 't';
  return column_arrays(std::move(types), keys.values);
}

std::string grouping_of(const key_match& keys) {
  return keys.group.empty() ? "" : " GROUP BY " + keys.group;
}

/// The query for Postgres. OFFSET keeps it from becoming a join over a scan.
std::string lookup_of_each(const std::string& columns, const key_match& keys) {
  auto condition = keys.condition;
  std::string names;
  for (std::size_t at = 0; at < key_width(keys); ++at) {
    const auto name = "key_" + std::to_string(at);
    condition.replace(condition.find('?'), 1, name);
    names.append(at == 0 ? "" : ", ").append(name);
  }
  return "SELECT found.* FROM unnest(?) AS wanted (" + names
         + "), LATERAL (SELECT " + columns + " FROM " + keys.table + " WHERE "
         + condition + grouping_of(keys)
         + (keys.order.empty() ? "" : " ORDER BY " + keys.order)
         + " OFFSET 0) AS found";
}

/// @param head precedes WHERE on MySQL and SQLite.
expected<std::vector<row>> run_for_keys(const executor& tables,
                                        const std::string& head,
                                        const key_match& keys) {
  const auto text = head + " WHERE ?" + grouping_of(keys);
  std::vector<row> all;
  const auto run = [&](std::span<const value> some) {
    return tables.rows(text, {any_key_of(keys, some)})
      .transform([&all](const std::vector<row>& found) {
        all.insert(all.end(), found.begin(), found.end());
      });
  };
  return in_row_chunks(keys.values, key_width(keys), run).transform([&all] {
    return std::move(all);
  });
}

} // namespace

sql::fragment any_key_of(const key_match& keys, std::span<const value> values) {
  return [&keys, values](sql::writer& out) {
    const auto count = values.size() / key_width(keys);
    for (std::size_t key = 0; key < std::bit_ceil(count); ++key) {
      auto next = std::min(key, count - 1) * key_width(keys);
      std::string_view rest = keys.condition;
      out.text(key == 0 ? "(" : " OR (");
      for (auto at = rest.find('?'); at < rest.size(); at = rest.find('?')) {
        out.text(rest.substr(0, at)).bind_value(values[next++]);
        rest.remove_prefix(at + 1);
      }
      out.text(rest).text(")");
    }
  };
}

expected<std::vector<row>> select_matching(const executor& tables,
                                           const std::string& columns,
                                           const key_match& keys) {
  if (tables.traits().has_arrays && !keys.values.empty())
    return tables.rows(lookup_of_each(columns, keys), {key_arrays(keys)});
  return run_for_keys(tables,
                      "SELECT " + columns + " FROM " + keys.table
                        + " /*! FORCE INDEX (PRIMARY) */",
                      keys);
}

expected<void> delete_matching(const executor& tables, const key_match& keys) {
  if (tables.traits().has_arrays && !keys.values.empty())
    return tables.execute("DELETE FROM " + keys.table
                            + " WHERE ctid = ANY (ARRAY("
                            + lookup_of_each("ctid", keys) + "))",
                          {key_arrays(keys)});
  // A scan of a small table would wait for the locked rows of others. The first
  // comment keeps MariaDB from it, and the other two MySQL.
  const auto head = "/*M! SET STATEMENT sql_safe_updates = 1 FOR */ "
                    "DELETE /*!80000 "
                    + keys.table + " */ FROM " + keys.table
                    + " /*!80000 FORCE INDEX (PRIMARY) */";
  return run_for_keys(tables, head, keys).transform([](const auto&) {});
}

} // namespace inbox::store
