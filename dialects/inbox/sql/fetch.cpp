#include "inbox/sql/fetch.hpp"

#include <algorithm>

#include "inbox/delivery/detail/event_calls.hpp"
#include "inbox/statements/fetched_rows.hpp"

namespace inbox::sql {

expected<claimed_rows> fetch_rows(const statement_set& set, claimed_rows taken,
                                  const fetch_reader& read) {
  const auto& columns = taken.rows->columns();
  if (auto good = check_returned(set, event::claim, columns); !good)
    return std::unexpected(good.error());
  if (taken.rows->size() == 0)
    return taken;
  const auto id = std::ranges::find(columns, set.description().id().name);
  const auto ids = column_of(*taken.rows,
                             static_cast<std::size_t>(id - columns.begin()));
  return read(ids)
    .and_then([&](const std::vector<shared_rows>& found) {
      return put_together(set, *taken.rows, found);
    })
    .transform([&](fetched_rows whole) -> claimed_rows {
      taken.rows = std::move(whole.rows);
      taken.missing = std::move(whole.missing);
      return std::move(taken);
    })
    .transform_error(
      [](failure why) { return std::move(why).at(to_string(event::fetch)); });
}

expected<claimed_rows> call_fetch(const statement_set& set, claimed_rows taken,
                                  const lender& lend) {
  const auto now = taken.claimed_at;
  const auto read = [&](std::span<const value_view> views) {
    std::vector<value> ids;
    for (const auto& id : views)
      ids.push_back(value::copy_of(id));
    return inbox::detail::call_event(
             lend(), *set.query_of<rows_query>(event::fetch),
             event_request{.group = set.of().group(), .now = now, .ids = ids})
      .transform([](const shared_rows& rows) {
        return std::vector<shared_rows>(rows->size() > 0 ? 1 : 0, rows);
      });
  };
  return fetch_rows(set, std::move(taken), read);
}

std::vector<value_view> column_of(const row_set& rows, std::size_t column) {
  std::vector<value_view> values;
  values.reserve(rows.size());
  for (std::size_t i = 0; i < rows.size(); ++i)
    values.push_back(rows.at(i, column));
  return values;
}

expected<void> check_fetched(const statement_set& set, event what,
                             std::span<const std::string> columns) {
  const bool is_fetched = set.claims_by(event::fetch)
                          && (what == event::claim || what == event::fetch);
  return is_fetched ? check_returned(set, what, columns) : expected<void>{};
}

} // namespace inbox::sql
