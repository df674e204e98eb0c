#include "inbox/store/slot_line.hpp"

#include <algorithm>

#include "inbox/store/control/control_rows.hpp"
#include "inbox/store/executor.hpp"
#include "inbox/values/short_id.hpp"

namespace inbox {

namespace {

using control_rows::cursor_kind;
using control_rows::mark_kind;
using control_rows::slot_kind;

std::optional<std::string> stored_value(const control_scope::lines& rows,
                                        std::string_view kind,
                                        std::string_view name) {
  const auto row = std::ranges::find_if(rows, [&](const control_line& each) {
    return each.kind == kind && each.name == name;
  });
  return row == rows.end() ? std::nullopt : std::optional{row->value};
}

expected<time_point> stored_time(const std::string& text) {
  if (const auto slot = parse_time(text))
    return *slot;
  return refuse(errc::wrong_type,
                "its row in inbox_control has the value \"" + text
                  + "\", which is not a time; delete the row");
}

std::string cursor_value(time_point slot, const std::string& expression) {
  return to_rfc3339(slot) + " " + expression;
}

} // namespace

expected<std::optional<slot_line::last>> slot_line::read(connection& on) const {
  const auto scope = control_scope::find(on, sql_, queue_.description.name());
  if (!scope)
    return std::unexpected(scope.error());
  if (auto converted = scope->check_schedule_converted(on, name_); !converted)
    return std::unexpected(converted.error());
  if (!scope->has_home())
    return std::nullopt;
  return read_in(on, *scope, time_point{}).transform([](last found) {
    return found.slot == time_point{} ? std::nullopt
                                      : std::optional{std::move(found)};
  });
}

/// @param now the position of a schedule that has none yet.
expected<slot_line::last> slot_line::read_in(connection& on,
                                             const control_scope& scope,
                                             time_point now) const {
  const auto rows = scope.home().read(on);
  if (!rows)
    return std::unexpected(rows.error());
  const auto text = stored_value(*rows, slot_kind, name_);
  const auto slot = text ? stored_time(*text) : now;
  if (!slot)
    return std::unexpected(slot.error());
  // Without the schema, so that a database can be restored under a new name.
  const auto& table = scope.queue_table().name.name();
  const bool has_groups = queue_.description.has(column_role::group);
  last found{.slot = now,
             .shared = {scope.home(), *slot, text.value_or(""),
                        stored_value(*rows, mark_kind, name_)},
             .cursor_name = control_rows::cursor_name(
               table, has_groups ? queue_.group() : "", name_)};
  return read_cursor(*rows, found).transform([&found] {
    return std::move(found);
  });
}

expected<void> slot_line::read_cursor(const control_scope::lines& rows,
                                      last& into) const {
  const auto& shared = into.shared;
  into.cursor = stored_value(rows, cursor_kind, into.cursor_name);
  if (into.cursor) {
    const auto& text = *into.cursor;
    const auto blank = std::min(text.find(' '), text.size());
    const auto slot = stored_time(text.substr(0, blank));
    if (!slot)
      return std::unexpected(slot.error());
    into.slot = *slot;
    into.expression = text.substr(std::min(blank + 1, text.size()));
  } else {
    into.expression = guess_expression(shared);
  }
  if (shared.is_foreign())
    into.slot = shared.slot;
  return {};
}

/// Release 3c8a5c5 stored no expression. But if it stored a slot that this
/// expression does not have, it ran another one.
std::string slot_line::guess_expression(const shared_row& row) const {
  const bool is_slot
    = row.is_foreign()
      && row.text
           == to_rfc3339(std::chrono::floor<std::chrono::minutes>(row.slot));
  return is_slot && times_.next(row.slot - duration{1}) != row.slot
           ? "unknown"
           : expression();
}

expected<slot_line::last> slot_line::begin(connection& on,
                                           time_point now) const {
  auto scope = control_scope::find(on, sql_, queue_.description.name());
  if (!scope)
    return std::unexpected(scope.error());
  if (auto created = scope->create_home(on); !created)
    return std::unexpected(created.error());
  // Each round writes one row. Only a table that hides rows needs them all.
  constexpr int most_rounds = 20;
  for (int round = 0; round < most_rounds && scope->has_home(); ++round) {
    auto found = read_in(on, *scope, now);
    const auto is_complete = found.and_then(
      [&](const last& rows) { return complete(on, rows); });
    if (!is_complete)
      return std::unexpected(is_complete.error());
    if (*is_complete)
      return found;
  }
  return refuse(errc::statement,
                "its rows in inbox_control do not read back as written; check "
                "the table's privileges, policies and triggers");
}

expected<bool> slot_line::complete(connection& on, const last& found) const {
  const auto again = [](bool) { return false; };
  const auto& first = found.shared;
  const control_line shared{slot_kind, name_, to_rfc3339(found.slot)};
  if (first.text.empty())
    return first.table.add(on, shared).transform(again);
  if (first.is_foreign() && first.slot < found.slot)
    return first.table.change(on, shared, first.text).transform(again);
  if (!first.mark)
    return first.table.add(on, {mark_kind, name_, "-"}).transform(again);
  const control_line cursor{cursor_kind, found.cursor_name,
                            cursor_value(found.slot, found.expression)};
  if (!found.cursor)
    return first.table.add(on, cursor).transform(again);
  if (*found.cursor != cursor.value)
    return first.table.change(on, cursor, *found.cursor).transform(again);
  return true;
}

expected<void> slot_line::start(connection& on, time_point now) const {
  auto converted = control_scope::find(on, sql_, queue_.description.name())
                     .and_then([&](const control_scope& scope) {
                       return scope.check_schedule_converted(on, name_);
                     });
  if (!converted)
    return converted;
  while (true) {
    const auto found = begin(on, now);
    if (!found || found->expression == expression())
      return found.transform([](const last&) {});
    bool was_overtaken = false;
    auto moved = store::transact(on, [&]() -> expected<void> {
      const auto taken = take(on, std::max(now, found->slot), *found);
      was_overtaken = taken == false;
      if (was_overtaken)
        return refuse(errc::conflict, "another process has taken a slot");
      return taken.transform([](bool) {});
    });
    if (!was_overtaken)
      return moved;
  }
}

expected<bool> slot_line::take(connection& on, time_point slot,
                               const last& since) const {
  const auto text = to_rfc3339(slot);
  const auto& row = since.shared;
  if (row.slot < slot) { // or another queue's schedule of this name was faster
    auto moved = row.table.change(on, {slot_kind, name_, text}, row.text);
    // MySQL does not count a row whose value stays the same.
    if (moved && *moved && row.mark != text)
      moved = row.table.change(on, {mark_kind, name_, text}, *row.mark);
    if (!moved || !*moved)
      return moved;
  }
  return row.table.change(
    on, {cursor_kind, since.cursor_name, cursor_value(slot, expression())},
    *since.cursor);
}

std::string slot_line::expression() const {
  return short_id(value_view::text(times_.normal_form()));
}

} // namespace inbox
