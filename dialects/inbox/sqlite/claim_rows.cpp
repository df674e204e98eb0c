#include "inbox/sqlite/claim_rows.hpp"

#include <algorithm>
#include <limits>

#include "inbox/sqlite/times.hpp"
#include "inbox/statements/key_turn.hpp"
#include "inbox/store/claims/claimed_cells.hpp"

namespace inbox::sqlite {

namespace {

constexpr auto all_rows = std::numeric_limits<std::uint32_t>::max();

bool holds_time(const table_column& c) {
  switch (c.role) {
    case column_role::retry_after:
    case column_role::locked_until:
    case column_role::processed_at:
    case column_role::created_at: return true;
    default: return c.type == column_type::time;
  }
}

/// Whether the column is read as text. SQLite keeps '42' as a number in a
/// column that is declared JSON or STRING (F14).
bool holds_text(const table_column& c) {
  switch (c.role) {
    case column_role::payload:
    case column_role::headers: return true;
    case column_role::data:
    case column_role::fetched:
      return c.type == column_type::text || c.type == column_type::json;
    default: return false;
  }
}

bool is_number(const value_view& v) {
  return v.kind() == value_kind::integer || v.kind() == value_kind::real;
}

/// Reads a time. A value that is none means nothing in a role, as '' does for
/// "not locked".
value_view as_time(const table_column& c, const value_view& stored) {
  if (const auto t = read_time(stored))
    return value_view::of(*t);
  const bool has_role = c.role != column_role::data
                        && c.role != column_role::fetched;
  return has_role ? value_view{} : stored;
}

/// The key of a selected row: behind its columns in the advisory form. Else the
/// row is known by its id.
std::string key_of(const prepared& row, const table& t) {
  if (t.kind() != form::advisory)
    return t.name().qualified() + '#' + row.at(0).to_display();
  const auto behind = static_cast<int>(t.claimed().size());
  return std::string{row.at(behind).as_text().value_or("")};
}

void add(const prepared& from, const table& t, row_set::builder& to) {
  int n = 0;
  for (const auto& c : t.claimed())
    to.add(typed(c, from, n++));
}

/// Puts rows in the order of their due times. The index has times of other
/// forms than SQLite's own up to a day away from their place.
void sort_by_due_time(row_set::builder& rows, const table& t) {
  const auto due = place_of(t, column_role::retry_after);
  if (!due || t.has(column_role::priority))
    return;
  rows.sort([&](std::size_t first, std::size_t second) {
    return rows.at(first, *due).as_time() < rows.at(second, *due).as_time();
  });
}

/// Whether the selected row's lease has ended within the last `grace`.
bool is_in_grace(const prepared& row, const bindings& values, duration grace) {
  if (grace == duration::zero())
    return false;
  const auto lease = place_of(values.of.description, column_role::locked_until);
  return lease
         && read_time(row.at(static_cast<int>(*lease))) > values.now - grace;
}

/// Adds what `select` finds, until there are `limit` rows.
/// @param keys null where rows have no keys to take.
expected<void> read_selected(ready_statement& select, const bindings& values,
                             std::size_t limit, duration grace,
                             session_keys* keys, row_set::builder& rows) {
  const auto& t = values.of.description;
  auto& from = select.text;
  auto done = select.bind(values);
  while (done && rows.size() < limit) {
    const auto row = from.step();
    if (row == false)
      break;
    if (row && is_in_grace(from, values, grace)) {
      if (t.is_fifo())
        break;
      continue;
    }
    // The id is the first column (C-001).
    done = (row && keys ? keys->take(from.at(0), key_of(from, t)) : row)
             .transform([&](bool is_free) {
               if (is_free)
                 add(from, t, rows);
             });
  }
  from.reset();
  return done;
}

} // namespace

std::optional<std::size_t> place_of(const table& t, column_role role) {
  const auto columns = t.claimed();
  const auto c = std::ranges::find(columns, role, &table_column::role);
  if (c == columns.end())
    return std::nullopt;
  return static_cast<std::size_t>(c - columns.begin());
}

value_view typed(const table_column& c, const prepared& from, int n) {
  auto stored = from.at(n);
  if (holds_time(c))
    return as_time(c, stored);
  if (holds_text(c) && is_number(stored))
    stored = from.text_at(n);
  if (c.type == column_type::boolean)
    if (const auto whole = stored.as_integer())
      return value_view::of(*whole != 0);
  const auto text = stored.as_text();
  if (text && c.type == column_type::json)
    return value_view::json(*text);
  if (text && c.type == column_type::bytes && c.role == column_role::payload)
    return value_view::bytes(*text);
  return stored;
}

expected<selected_rows> select_rows(prepared_queue& with, bindings values,
                                    const claim_order& order,
                                    session_keys& keys) {
  const auto& t = with.description();
  const bool is_advisory = t.kind() == form::advisory;
  const bool has_keys = is_advisory || with.set().of().transactional;
  // This also forgets which keys were refused to the last claim, since they may
  // be free by now.
  if (auto dropped = keys.drop_claim(); !dropped)
    return std::unexpected(dropped.error());
  const auto [limit, select] = with.claim(order);
  values.limit = has_keys ? all_rows : limit;
  auto* taken = has_keys ? &keys : nullptr;
  auto rows = store::claimed_builder(t);
  auto done = order.turns ? expected<void>{}
                          : read_selected(select, values, limit,
                                          order.lease_grace, taken, rows);
  for (std::size_t i = 0; done && order.turns && i < order.turns->size(); ++i) {
    const auto bound = values_of_turn((*order.turns)[i]);
    values.turn = bound;
    done = read_selected(select, values, order.limit, order.lease_grace, taken,
                         rows);
  }
  if (!done)
    return std::unexpected(done.error());
  // In the advisory form the rows have to stay in the order of their keys.
  if (!is_advisory)
    sort_by_due_time(rows, t);
  return selected_rows{std::move(rows), limit};
}

} // namespace inbox::sqlite
