#include "inbox/store/control/control_scope.hpp"

#include <algorithm>

#include "inbox/statements/driver.hpp"
#include "inbox/store/control/control_migration.hpp"
#include "inbox/store/control/control_rows.hpp"

namespace inbox {

expected<control_scope> control_scope::find(connection& database,
                                            const dialect& sql,
                                            const table_name& queue_table) {
  return resolve_table(database, sql, queue_table)
    .and_then([&](const std::optional<resolved_table>& found) {
      control_scope scope{sql, queue_table,
                          found.value_or(resolved_table::assumed(queue_table))};
      return scope.locate(database).transform(
        [&scope] { return std::move(scope); });
    });
}

expected<void> control_scope::locate(connection& database) {
  blind_spot_.reset();
  const auto exists = home().exists(database);
  if (!exists)
    return std::unexpected(exists.error());
  has_home_ = *exists;
  awaited_ = has_home_ ? "" : home().lookup();
  if (has_home_)
    return {};
  if (table_.hides_tables)
    return locate_hidden(database);
  return find_old_control_table(database, *sql_, spelt_, table_.name)
    .transform([this](const std::optional<old_control_table>& old) {
      if (old && !old->is_readable)
        blind_spot_ = failure{
          errc::statement, "this user may not read " + old->name.qualified()};
    });
}

/// Only a read shows whether the table is missing or forbidden.
expected<void> control_scope::locate_hidden(connection& database) {
  const auto rows = home().read(database, control_line::pause);
  if (rows || rows.error().code() == errc::schema)
    return {};
  if (!is_control_refusal(rows.error()))
    return std::unexpected(rows.error());
  blind_spot_ = rows.error();
  return {};
}

expected<void> control_scope::check_converted(
  connection& database,
  const std::function<bool(const lines&)>& matters) const {
  const auto old = find_old_control_table(database, *sql_, spelt_, table_.name);
  if (!old)
    return std::unexpected(old.error());
  if (*old && matters((*old)->unconverted))
    return std::unexpected((*old)->needs_migration());
  return {};
}

expected<void>
control_scope::check_pauses_converted(connection& database) const {
  return check_converted(
    database, [this](const lines& rows) { return !select(rows).empty(); });
}

expected<void>
control_scope::check_schedule_converted(connection& database,
                                        std::string_view schedule) const {
  return check_converted(database, [schedule](const lines& rows) {
    return std::ranges::any_of(rows, [schedule](const control_line& row) {
      return row.kind != control_line::pause && row.kind != control_line::cancel
             && row.name == schedule;
    });
  });
}

expected<void> control_scope::create_home(connection& database) {
  if (has_home_)
    return {};
  const auto old = find_old_control_table(database, *sql_, spelt_, table_.name);
  if (!old)
    return std::unexpected(old.error());
  if (*old && !(*old)->unconverted.empty())
    return std::unexpected((*old)->needs_migration());
  return home().create(database).and_then([&] {
    if (*old) // Errors are left to `doctor`: another process may grant the
              // same.
      (void)copy_control_grants(database, *sql_, (*old)->name, table_.name);
    return locate(database);
  });
}

expected<control_scope::lines> control_scope::read(connection& database) const {
  if (!has_home_)
    return lines{};
  return home().read(database).transform(
    [this](const lines& stored) { return select(stored); });
}

control_scope::lines
control_scope::select(std::span<const control_line> stored) const {
  const auto length = table_.name.name().size();
  lines selected;
  for (const auto& line : stored) {
    const bool is_scoped = line.value.ends_with(control_rows::scoped_suffix);
    if ((line.kind != control_line::pause && line.kind != control_line::cancel)
        || !table_.is_called(line.name.substr(0, length))
        || (line.name.size() > length && line.name[length] != ' '))
      continue;
    auto& kept = selected.emplace_back(line);
    kept.name.replace(0, length, spelt_.name());
    if (is_scoped)
      kept.value.resize(kept.value.size() - control_rows::scoped_suffix.size());
  }
  return selected;
}

control_line control_scope::as_stored(control_line line) const {
  line.name.replace(0, spelt_.name().size(), table_.name.name());
  line.value += control_rows::scoped_suffix;
  return line;
}

expected<bool> control_scope::add(connection& database,
                                  const control_line& line) const {
  return home().add(database, as_stored(line));
}

expected<bool> control_scope::change(connection& database,
                                     const control_line& line,
                                     const std::string& from) const {
  return home().change(database, as_stored(line),
                       from + std::string{control_rows::scoped_suffix});
}

expected<bool> control_scope::remove(connection& database,
                                     const control_line& line) const {
  if (!has_home_)
    return false;
  const auto stored = home().read(database, line.kind);
  if (!stored)
    return std::unexpected(stored.error());
  bool has_removed = false;
  for (const auto& row : *stored) {
    const auto own = select({&row, 1});
    if (own.empty() || own.front().name != line.name)
      continue;
    const auto removed = home().remove(database, row.kind, row.name);
    if (!removed)
      return removed;
    has_removed |= *removed;
  }
  return has_removed;
}

} // namespace inbox
