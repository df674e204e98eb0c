#include "inbox/store/claims/claimed_cells.hpp"

#include "inbox/statements/value_size.hpp"
#include "inbox/table/detail/cells.hpp"

namespace inbox::store {

sql::fragment claimed_columns(const table& jobs, std::size_t max_payload) {
  return [&jobs, max_payload](sql::writer& out) {
    for (std::string_view comma; const auto& column : jobs.claimed()) {
      out.text(std::exchange(comma, ", "));
      if (column.role == column_role::payload
          && sql::defers_payloads(out.speaks(), jobs))
        out.text(sql::if_at_most(out.speaks(), "payload", max_payload));
      else
        out.name(column);
    }
  };
}

row_set::builder claimed_builder(const table& jobs) {
  std::vector<std::string> names;
  for (const auto& column : jobs.claimed())
    names.push_back(column.name);
  return row_set::builder{std::move(names)};
}

void add_claimed(row_set::builder& claimed, const table& jobs, const row& job) {
  for (std::size_t at = 0; const auto& column : jobs.claimed()) {
    auto cell = job.at(at++);
    if (column.role == column_role::attempt)
      cell = value_view::of(std::int64_t{0});
    else if (column.role == column_role::locked_until)
      cell = {};
    else if (column.role == column_role::status)
      cell = jobs.status_values().running.view();
    else if (column.type == column_type::time)
      cell = time_in(cell)
               ? value_view::of(time_in(cell).value_or(time_point{}))
               : value_view{};
    claimed.add(cell);
  }
}

} // namespace inbox::store
