#include "inbox/store/resolved_table.hpp"

#include "inbox/statements/driver.hpp"
#include "inbox/values/text/letter_case.hpp"

namespace inbox {

namespace {

/// A custom dialect's lookup may return only that the table exists.
resolved_table read_resolved(const row_set& rows, const table_name& spelt) {
  constexpr std::size_t column_count = 5;
  if (rows.columns().size() < column_count)
    return resolved_table::assumed(spelt);
  const auto text = [&rows](std::size_t column) {
    return std::string{rows.at(0, column).as_octets().value_or("")};
  };
  return {.name = table_name::make(text(0), text(1)).value_or(spelt),
          .lock_name = text(2),
          .ignores_case = rows.at(0, 3).as_integer() == 1,
          .hides_tables = rows.at(0, 4).as_integer() == 1};
}

} // namespace

bool resolved_table::is_called(std::string_view spelling) const {
  return ignores_case ? equal_ignoring_case(spelling, name.name())
                      : spelling == name.name();
}

expected<std::optional<resolved_table>> resolve_table(connection& database,
                                                      const dialect& sql,
                                                      const table_name& name) {
  const auto query = sql.table_lookup(name);
  if (query.empty())
    return std::nullopt;
  return database.execute(query, {}).transform(
    [&name](const execution& found) -> std::optional<resolved_table> {
      if (found.rows->size() == 0)
        return std::nullopt;
      return read_resolved(*found.rows, name);
    });
}

expected<void> reach_table(connection& link, const dialect& sql,
                           const table_name& table) {
  return link
    .execute("SELECT 1 FROM " + sql.quote_table(table) + " LIMIT 0", {})
    .transform([](const execution&) {});
}

} // namespace inbox
