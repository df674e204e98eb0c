#include "inbox/store/column_arrays.hpp"

#include "inbox/statements/array_literal.hpp"

namespace inbox::store {

/// The subqueries hide the arrays' size from the planner.
sql::fragment column_arrays(std::string types, std::span<const value> values) {
  return [types = std::move(types), values](sql::writer& out) {
    for (std::size_t column = 0; column < types.size(); ++column) {
      std::vector<value_view> cells;
      for (auto at = column; at < values.size(); at += types.size())
        cells.push_back(values[at].view());
      const auto element = [](const value_view& cell) -> std::string {
        if (const auto text = cell.as_octets())
          return quoted_element(*text);
        return cell.is_null() ? "NULL" : id_text(cell);
      };
      out.text(column == 0 ? "(SELECT " : ", (SELECT ")
        .bind_value(array_literal(cells, element))
        .text(types[column] == 'i' ? "::bigint[])" : "::text[])");
    }
  };
}

sql::fragment rows_to_insert(std::string types, std::span<const value> values) {
  return [types = std::move(types), values](sql::writer& out) {
    if (values.size() > types.size())
      out.text("SELECT * FROM unnest(").put(column_arrays(types, values));
    else
      for (std::size_t at = 0; at < values.size(); ++at)
        out.text(at == 0 ? "VALUES (" : ", ").bind_value(values[at]);
    out.text(")");
  };
}

expected<void> insert_rows(const executor& tables, const std::string& head,
                           const std::string& types,
                           std::span<const value> values,
                           const sql::fragment& ending) {
  constexpr std::size_t few_rows = 4; // for which VALUES is faster
  const auto width = types.size();
  if (!tables.traits().has_arrays || values.size() <= few_rows * width)
    return tables.insert(head + " VALUES ??", width, values, ending);
  return in_row_chunks(values, width, [&](std::span<const value> some) {
    return tables.execute(head + " SELECT * FROM unnest(?)?",
                          {column_arrays(types, some), ending});
  });
}

} // namespace inbox::store
