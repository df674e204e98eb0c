#include "inbox/testing/deliver.hpp"

#include "inbox/delivery/delivery.hpp"

namespace inbox::testing::detail {

namespace {

/// A table that has everything a handler may ask about.
expected<table> payload_table() {
  using enum column_role;
  table_spec spec;
  spec.name = "test";
  for (const auto role : {id, group, partition_key, attempt, headers, payload})
    spec.columns.push_back({std::string{to_string(role)}, role});
  return table::make(std::move(spec));
}

/// What a row has where no member says it.
value missing_cell(const table& of, column_role role, const told& about) {
  switch (role) {
    case column_role::id: return about.id;
    case column_role::group: return about.group;
    case column_role::partition_key:
      return about.partition_key.empty() ? value{} : value{about.partition_key};
    case column_role::attempt:
      return static_cast<std::int64_t>(about.attempt) - 1 + of.attempts_from();
    case column_role::headers:
      return value::json(to_json(about.headers).value_or("{}"));
    default: return {};
  }
}

shared_rows one_row(const table& of, const std::vector<value>& cells,
                    const told& about) {
  std::vector<std::string> names;
  for (const auto& c : of.columns())
    names.push_back(c.name);
  row_set::builder row{std::move(names)};
  for (std::size_t i = 0; i < cells.size(); ++i)
    row.add(cells[i].is_null() ? missing_cell(of, of.columns()[i].role, about)
                               : cells[i]);
  return std::move(row).finish();
}

} // namespace

delivered deliver_row(const handler& to, expected<table> of,
                      std::vector<value> cells, const told& about) {
  delivered what;
  if (!of)
    return what.answer = std::unexpected(of.error()), what;
  const claimed_rows rows{.number = 1,
                          .asked = 1,
                          .rows = one_row(*of, cells, about),
                          .claimed_at = host_now(),
                          .locked_until = {}};
  const auto statements = std::make_shared<const statement_set>(
    subscription{about.group, std::move(*of), {}});
  const auto d = delivery::from_row(statements, rows, 0, 1);
  if (!d)
    return what.answer = std::unexpected(d.error()), what;
  const publisher keeps{[&what](const outgoing& message) -> expected<void> {
    what.published.push_back(message);
    return {};
  }};
  const handler_scope here{nullptr, nullptr, nullptr, &keeps};
  context lent{*d, std::make_shared<const stop_signal>()};
  what.answer = to(*d, lent);
  return what;
}

delivered deliver(const handler& to, std::string_view payload,
                  const told& about) {
  std::vector<value> cells(6);
  cells.back() = value{payload};
  return deliver_row(to, payload_table(), std::move(cells), about);
}

} // namespace inbox::testing::detail
