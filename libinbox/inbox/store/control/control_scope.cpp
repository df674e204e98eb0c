#include "inbox/store/control/control_scope.hpp"

#include <algorithm>

#include "inbox/statements/driver.hpp"
#include "inbox/store/control/control_migration.hpp"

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
  has_home_ = false;
  legacy_.reset();
  awaited_.clear();
  blind_spot_.reset();
  const auto found = resolve_table(database, *sql_, control_table_name(spelt_));
  if (!found)
    return std::unexpected(found.error());
  if (!*found) {
    awaited_ = control_table{*sql_, spelt_}.lookup();
    return table_.hides_tables ? locate_hidden(database) : expected<void>{};
  }
  const auto& schema = table_.name.schema();
  if (spelt_.schema().empty() && !schema.empty()
      && (*found)->name.schema() != schema)
    return locate_beside(database, (*found)->name);
  has_home_ = true;
  return {};
}

/// The search path has led to the control table of another schema.
expected<void> control_scope::locate_beside(connection& database,
                                            const table_name& other) {
  const auto exists = home().exists(database);
  if (!exists)
    return std::unexpected(exists.error());
  has_home_ = *exists;
  if (!has_home_)
    awaited_ = home().lookup();
  const auto rows = control_table{*sql_, other}.read(database,
                                                     control_line::pause);
  if (rows)
    legacy_ = other;
  else if (!is_control_refusal(rows.error()))
    return std::unexpected(rows.error());
  else if (!has_home_)
    blind_spot_ = rows.error();
  return {};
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

std::optional<control_table> control_scope::legacy() const {
  if (!legacy_)
    return std::nullopt;
  return control_table{*sql_, *legacy_};
}

std::vector<control_table> control_scope::tables() const {
  std::vector<control_table> all;
  if (has_home_)
    all.push_back(home());
  if (legacy_)
    all.push_back(*legacy());
  return all;
}

expected<void> control_scope::create_home(connection& database) {
  if (has_home_)
    return {};
  const auto created = legacy_ ? migrate_control_table(database, *sql_,
                                                       *legacy_, table_.name)
                               : home().create(database);
  return created.and_then([&] { return locate(database); });
}

expected<control_scope::lines> control_scope::read(connection& database) const {
  lines all;
  std::size_t index = 0;
  for (const auto& table : tables()) {
    const auto stored = table.read(database);
    if (!stored)
      return stored;
    std::ranges::move(select(*stored, index++), std::back_inserter(all));
  }
  return all;
}

control_scope::lines control_scope::select(std::span<const control_line> stored,
                                           std::size_t index) const {
  const bool is_home = has_home_ && index == 0;
  const auto length = table_.name.name().size();
  lines selected;
  for (const auto& line : stored) {
    const bool is_scoped = line.value.ends_with(scoped_suffix);
    if ((line.kind != control_line::pause && line.kind != control_line::cancel)
        || (is_scoped && !is_home)
        || !table_.is_called(line.name.substr(0, length))
        || (line.name.size() > length && line.name[length] != ' '))
      continue;
    auto& kept = selected.emplace_back(line);
    kept.name.replace(0, length, spelt_.name());
    if (is_scoped)
      kept.value.resize(kept.value.size() - scoped_suffix.size());
  }
  return selected;
}

/// Release 3c8a5c5 finds a row only under its own spelling of the table.
std::vector<std::pair<control_table, control_line>>
control_scope::copies_of(const control_line& line) const {
  auto spelt = line;
  spelt.value += scoped_suffix;
  auto resolved = spelt;
  resolved.name.replace(0, spelt_.name().size(), table_.name.name());
  std::vector<std::pair<control_table, control_line>> copies;
  copies.emplace_back(home(), resolved);
  if (spelt.name != resolved.name)
    copies.emplace_back(home(), spelt);
  if (legacy_)
    copies.emplace_back(*legacy(), spelt);
  return copies;
}

expected<bool> control_scope::add(connection& database,
                                  const control_line& line) const {
  std::optional<bool> is_new;
  for (const auto& [table, copy] : copies_of(line)) {
    const auto added = table.add(database, copy);
    if (!added)
      return added;
    is_new = is_new.value_or(*added);
  }
  return *is_new;
}

expected<bool> control_scope::change(connection& database,
                                     const control_line& line,
                                     const std::string& from) const {
  for (const auto& [table, copy] : copies_of(line))
    if (auto changed = table.change(database, copy,
                                    from + std::string{scoped_suffix});
        !changed || !*changed)
      return changed;
  return true;
}

expected<bool> control_scope::remove(connection& database,
                                     const control_line& line) const {
  bool has_counted = false;
  std::size_t index = 0;
  for (const auto& table : tables()) {
    const auto stored = table.read(database, line.kind);
    if (!stored)
      return std::unexpected(stored.error());
    for (const auto& row : *stored) {
      // Selecting as from the first table includes the mirrored rows.
      const auto own = select({&row, 1}, 0);
      if (own.empty() || own.front().name != line.name)
        continue;
      const auto removed = table.remove(database, row.kind, row.name);
      if (!removed)
        return removed;
      has_counted |= *removed && !select({&row, 1}, index).empty();
    }
    ++index;
  }
  return has_counted;
}

} // namespace inbox
