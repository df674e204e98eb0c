#include "inbox/store/control_table.hpp"

#include <algorithm>

#include "inbox/store/executor.hpp"

namespace inbox {

control_table::control_table(const dialect& speaks, const table_name& beside)
  : speaks_{speaks}, there_{store::own_table(beside, "inbox_control")} {}

std::string control_table::name_of(const subscription& queue) {
  const auto& t = queue.description;
  return t.name().name()
         + (t.has(column_role::group) ? " " + queue.group() : "");
}

bool control_table::is_possible() const {
  return !lookup().empty();
}

std::string control_table::ddl() const {
  return store::write(
           speaks_, there_,
           "CREATE TABLE IF NOT EXISTS {inbox_control} (kind "
           "{text:20} NOT NULL, name {text:500} NOT NULL, value "
           "{text:255} NOT NULL, PRIMARY KEY (kind, name)){options};")
    .text;
}

expected<void> control_table::create(connection& on) const {
  auto text = ddl();
  text.pop_back(); // a server need not take the semicolon
  return store::executor{on, speaks_, there_}.create(there_.name(), text);
}

expected<bool> control_table::exists(connection& on) const {
  return store::executor{on, speaks_, there_}.exists(there_.name());
}

std::string control_table::lookup() const {
  return speaks_.table_lookup(there_);
}

std::string control_table::steering_lookup() const {
  return store::write(speaks_, there_,
                      "SELECT 1 FROM {inbox_control} "
                      "WHERE kind IN ('pause', 'cancel') LIMIT 1")
    .text;
}

expected<std::vector<control_line>>
control_table::read(connection& on, std::string_view kind) const {
  const store::executor tables{on, speaks_, there_};
  const auto found
    = kind.empty()
        ? tables.rows("SELECT kind, name, value FROM {inbox_control}")
        : tables.rows(
          "SELECT kind, name, value FROM {inbox_control} WHERE kind = ?",
          {kind});
  return found.transform([](const std::vector<row>& rows) {
    std::vector<control_line> lines;
    for (const auto& one : rows)
      lines.push_back({.kind = store::text_at(one, 0),
                       .name = store::text_at(one, 1),
                       .value = store::text_at(one, 2)});
    return lines;
  });
}

expected<bool> control_table::has(connection& on,
                                  const control_line& line) const {
  return read(on, line.kind)
    .transform([&](const std::vector<control_line>& all) {
      return std::ranges::count(all, line.name, &control_line::name) > 0;
    });
}

expected<bool> control_table::add(connection& on,
                                  const control_line& line) const {
  // First, so that the server's log has no errors of ours.
  if (auto there = has(on, line); !there || *there)
    return there.transform([](bool) { return false; });
  const auto added = store::executor{on, speaks_, there_}.execute(
    "INSERT INTO {inbox_control} (kind, name, value) VALUES (?, ?, ?)",
    {line.kind, line.name, line.value});
  if (added)
    return true;
  // Databases refuse a second line by words of their own, so look.
  if (has(on, line).value_or(false))
    return false;
  return std::unexpected(added.error());
}

expected<bool> control_table::change(connection& on, const control_line& to,
                                     std::string_view from) const {
  return store::executor{on, speaks_, there_}.any(
    "UPDATE {inbox_control} SET value = ? "
    "WHERE kind = ? AND name = ? AND value = ?",
    {to.value, to.kind, to.name, from});
}

expected<bool> control_table::remove(connection& on, std::string_view kind,
                                     std::string_view name) const {
  return store::executor{on, speaks_, there_}.any(
    "DELETE FROM {inbox_control} WHERE kind = ? AND name = ?", {kind, name});
}

} // namespace inbox
