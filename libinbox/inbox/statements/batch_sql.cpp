#include "inbox/statements/batch_sql.hpp"

#include <algorithm>
#include <bit>

namespace inbox::detail {

namespace {

constexpr std::size_t max_chunk_rows = 128;
constexpr std::size_t max_chunk_bytes = std::size_t{2} << 20;

/// How many of the first rows of `width` values fit one statement.
std::size_t rows_that_fit(std::span<const value> values, std::size_t width) {
  const auto most = std::min(values.size() / width, max_chunk_rows);
  std::size_t bytes = 0;
  for (std::size_t at = 0; at < most * width; ++at) {
    bytes += values[at].view().as_octets().value_or("").size();
    if (bytes > max_chunk_bytes)
      return std::max<std::size_t>(at / width, 1);
  }
  return most;
}

} // namespace

sql_text& sql_text::text(std::string_view sql) {
  text_ += sql;
  return *this;
}

sql_text& sql_text::name(std::string_view identifier) {
  return text(sql_->quote(identifier));
}

sql_text& sql_text::name(const table_name& table) {
  return text(sql_->quote_table(table));
}

sql_text& sql_text::bind(value argument) {
  values_.push_back(std::move(argument));
  return text(sql_->placeholder(values_.size()));
}

sql_text& sql_text::bind_list(std::span<const value> list) {
  for (std::size_t at = 0; at < std::bit_ceil(list.size()); ++at)
    text(at == 0 ? "(" : ", ").bind(list[std::min(at, list.size() - 1)]);
  return text(")");
}

sql_text& sql_text::bind_case(std::string_view key, std::span<const value> keys,
                              std::string_view column,
                              std::span<const value> values) {
  text("CASE ").name(key);
  for (std::size_t at = 0; at < std::bit_ceil(keys.size()); ++at) {
    text(" WHEN ").bind(keys[std::min(at, keys.size() - 1)]);
    text(" THEN ").bind(at < keys.size() ? values[at] : value{});
  }
  // The column also gives Postgres the type of the placeholders.
  return text(" ELSE ").name(column).text(" END");
}

expected<execution> sql_text::run(connection& database) const {
  return database.execute(text_, values_);
}

std::string table_options(const dialect& sql) {
  return sql.name() == "mysql" ? " ENGINE = InnoDB" : "";
}

std::size_t chunk_size(std::span<const value> values) {
  return rows_that_fit(values, 1);
}

expected<void> insert_rows(connection& database, const dialect& sql,
                           const table_name& table,
                           std::span<const std::string_view> columns,
                           std::span<const value> values) {
  const auto width = columns.size();
  while (!values.empty()) {
    const auto count = std::bit_floor(rows_that_fit(values, width)) * width;
    sql_text insert{sql};
    insert.text("INSERT INTO ").name(table);
    for (std::size_t at = 0; at < width; ++at)
      insert.text(at == 0 ? " (" : ", ").name(columns[at]);
    insert.text(") VALUES (").bind(values.front());
    for (std::size_t at = 1; at < count; ++at)
      insert.text(at % width == 0 ? "), (" : ", ").bind(values[at]);
    if (const auto done = insert.text(")").run(database); !done)
      return tl::make_unexpected(done.error());
    values = values.subspan(count);
  }
  return {};
}

expected<void> set_column(connection& database, const dialect& sql,
                          const table& jobs, column_role role,
                          std::span<const value> ids,
                          std::span<const value> values) {
  const auto& id = jobs.id().name;
  const auto& column = jobs.find(role)->name;
  while (!ids.empty()) {
    const auto count = chunk_size(values);
    sql_text update{sql};
    update.text("UPDATE ").name(jobs.name()).text(" SET ").name(column);
    update.text(" = ").bind_case(id, ids.first(count), column, values);
    update.text(" WHERE ").name(id).text(" IN ").bind_list(ids.first(count));
    if (const auto done = update.run(database); !done)
      return tl::make_unexpected(done.error());
    ids = ids.subspan(count);
    values = values.subspan(count);
  }
  return {};
}

} // namespace inbox::detail
