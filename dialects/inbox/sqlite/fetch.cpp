#include "inbox/sqlite/claim_rows.hpp"

#include <algorithm>

#include "inbox/sql/answers.hpp"
#include "inbox/sql/fetch.hpp"
#include "inbox/sqlite/handler_sessions.hpp"
#include "inbox/statements/fetched_rows.hpp"

namespace inbox::sqlite {

namespace {

/// Reads a value by its column's description. A column without one stays as it
/// is stored.
value_view as_described(const table& t, std::string_view name,
                        const prepared& from, int n) {
  const auto columns = t.columns();
  const auto c = std::ranges::find(columns, name, &table_column::name);
  return c == columns.end() ? from.at(n) : typed(*c, from, n);
}

expected<shared_rows> run(ready_statement& s, const bindings& values,
                          const table& t) {
  if (auto bound = s.bind(values); !bound)
    return std::unexpected(bound.error());
  const auto names = s.text.columns();
  row_set::builder rows{names};
  return s.text
    .each_row([&] {
      for (std::size_t c = 0; c < names.size(); ++c)
        rows.add(as_described(t, names[c], s.text, static_cast<int>(c)));
    })
    .transform([&] { return std::move(rows).finish(); });
}

std::unexpected<failure> at(event what, const failure& why) {
  return std::unexpected(failure{why}.at(to_string(what)));
}

} // namespace

expected<claimed_rows> take_rows(prepared_queue& with, bindings values,
                                 const claim_order& order) {
  values.limit = order.limit;
  auto rows = run(with.claim(order).select, values, with.description());
  if (!rows)
    return at(event::claim, rows.error());
  return sql::claim_result(with.set(), order, 0, std::move(*rows), values.now);
}

expected<claimed_rows> fetch_rows(open_file& in, prepared_queue& with,
                                  bindings values, claimed_rows taken) {
  if (with.set().query_of<rows_query>(event::fetch))
    return sql::call_fetch(with.set(), std::move(taken), [&in] {
      return std::make_unique<database_client>(in);
    });
  auto& fetch = with.at(event::fetch).front();
  return sql::fetch_rows(
    with.set(), std::move(taken),
    [&](std::span<const value_view> ids) -> expected<std::vector<shared_rows>> {
      std::vector<shared_rows> read;
      for (const auto& id : ids) {
        values.ids = {&id, 1};
        auto rows = run(fetch, values, with.description());
        if (!rows)
          return std::unexpected(rows.error());
        read.push_back(std::move(*rows));
      }
      return read;
    });
}

expected<void> check_columns(prepared_queue& with) {
  const auto& set = with.set();
  // A claim that selects rows does so by the names of the description.
  if (!set.claims_by(event::acquire))
    if (auto good = check_returned(
          set, event::claim, with.claim({.limit = 1}).select.text.columns());
        !good)
      return good;
  for (const auto e : {event::lock, event::unlock})
    for (const auto& asked : with.at(e))
      if (asked.text.columns().empty())
        return at(e, {errc::schema, "the custom " + std::string{to_string(e)}
                                      + " returns no row, so its result is "
                                        "unknown; end it with RETURNING 1"});
  if (!set.claims_by(event::fetch) || with.at(event::fetch).empty())
    return {};
  return check_returned(set, event::fetch,
                        with.at(event::fetch).front().text.columns());
}

} // namespace inbox::sqlite
