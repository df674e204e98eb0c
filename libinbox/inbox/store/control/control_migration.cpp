#include "inbox/store/control/control_migration.hpp"

#include <algorithm>
#include <format>
#include <set>

#include "inbox/store/control/control_rows.hpp"
#include "inbox/store/lock_waits.hpp"
#include "inbox/store/resolved_table.hpp"
#include "inbox/store/schema/privileges.hpp"

namespace inbox {

namespace {

/// Lists the privileges of each role. `information_schema` would hide those of
/// other roles.
constexpr auto grants_query = R"(
SELECT string_agg(DISTINCT a.privilege_type, ', '),
  CASE a.grantee WHEN 0 THEN 'PUBLIC'
                 ELSE quote_ident(pg_get_userbyid(a.grantee)) END
FROM pg_class AS c,
  aclexplode(coalesce(c.relacl, acldefault('r', c.relowner))) AS a
WHERE c.oid = to_regclass($1)
  AND a.privilege_type IN ('SELECT', 'INSERT', 'UPDATE', 'DELETE')
GROUP BY a.grantee ORDER BY 2)";

/// Lists the GRANTs on the table $2 for the users of the job table $1.
constexpr auto first_grants_query = R"(
SELECT format('GRANT %s ON %s TO %s', a.privilege_type, $2::text,
  CASE a.grantee WHEN 0 THEN 'PUBLIC' ELSE a.grantee::regrole::text END)
FROM pg_class AS c,
  aclexplode(coalesce(c.relacl, acldefault('r', c.relowner))) AS a
WHERE c.oid = to_regclass($1) AND pg_get_userbyid(a.grantee) <> current_user
  AND (a.privilege_type = 'SELECT'
       OR a.privilege_type IN ('INSERT', 'UPDATE', 'DELETE')
          AND has_schema_privilege(a.grantee, c.relnamespace, 'CREATE')))";

using stored_lines = std::vector<control_line>;

/// The row of this kind is named after the table whose rows were copied.
constexpr auto converted_kind = "converted";

const control_line* find_control_row(const stored_lines& rows,
                                     std::string_view kind,
                                     std::string_view name) {
  const auto row = std::ranges::find_if(rows, [&](const control_line& each) {
    return each.kind == kind && each.name == name;
  });
  return row == rows.end() ? nullptr : &*row;
}

/// Whether the "schedule" row holds the position, instead of the cursors.
bool overrides_cursors(const stored_lines& rows, const control_line& slot) {
  const auto* mark = find_control_row(rows, control_rows::mark_kind, slot.name);
  return !mark || mark->value != slot.value;
}

bool is_slot_unconverted(const control_line& slot, const stored_lines& old,
                         const stored_lines& own) {
  const auto* known = find_control_row(own, slot.kind, slot.name);
  return !known
         || (overrides_cursors(old, slot)
             && parse_time(slot.value) > parse_time(known->value));
}

/// A pause or cancellation with the suffix belongs to the schema that stores
/// it.
stored_lines find_unconverted(const old_control_table& old,
                              const stored_lines& own) {
  constexpr auto suffix = control_rows::scoped_suffix;
  stored_lines found;
  if (find_control_row(own, converted_kind, old.name.schema()))
    return found;
  for (const auto& row : old.rows) {
    const bool steers = row.kind == control_line::pause
                        || row.kind == control_line::cancel;
    if (steers && !row.value.ends_with(suffix))
      found.emplace_back(row).value += suffix;
    else if (row.kind == control_rows::slot_kind
             && is_slot_unconverted(row, old.rows, own))
      found.push_back(row);
  }
  return found;
}

/// Empty if the table is missing, or if the user may not read it.
expected<stored_lines> read_if_allowed(connection& database, const dialect& sql,
                                       const table_name& beside) {
  if (store::can_read({database, sql, beside}, "inbox_control"))
    return control_table{sql, beside}.read(database);
  if (database.is_lost())
    return refuse(errc::connection_lost,
                  "the connection ended while inbox_control was checked");
  return stored_lines{};
}

/// The control table that is found beside a name, unless it is the queue's own.
expected<std::optional<old_control_table>>
read_old_control_table(connection& database, const dialect& sql,
                       const table_name& beside, const table_name& resolved) {
  const auto found = resolve_table(database, sql, control_table_name(beside));
  if (!found)
    return std::unexpected(found.error());
  if (!*found || (*found)->name.schema() == resolved.schema())
    return std::nullopt;
  old_control_table old{.name = (*found)->name};
  old.is_readable = store::can_read({database, sql, old.name}, "inbox_control");
  return read_if_allowed(database, sql, old.name)
    .and_then([&](stored_lines rows) {
      old.rows = std::move(rows);
      return read_if_allowed(database, sql, resolved);
    })
    .transform([&old](const stored_lines& own) {
      old.unconverted = find_unconverted(old, own);
      return std::optional{std::move(old)};
    });
}

std::string cursor_group(const subscription& queue) {
  return queue.description.has(column_role::group) ? queue.group() : "";
}

/// The steps of `convert_control_rows`.
class control_conversion {
public:
  control_conversion(const store::executor& tables, const table_name& resolved,
                     const old_control_table& old)
    : tables_{tables}, resolved_{resolved}, old_{old} {}

  expected<void> run() {
    auto done = create_table().and_then([this] { return find_groups(); });
    for (const auto& row : old_.unconverted)
      done = done.and_then([&] {
        return row.kind == control_rows::slot_kind ? copy_schedule(row)
                                                   : add(row);
      });
    // The schema's rows may have been converted for another queue.
    for (const auto& row : old_.rows)
      if (row.kind == control_rows::slot_kind)
        done = done.and_then([&] {
          return move_cursor(row.name, cursor_group(*tables_.of.queue));
        });
    return done.and_then([this] {
      return add(
        {.kind = converted_kind, .name = old_.name.schema(), .value = "-"});
    });
  }

private:
  [[nodiscard]] control_table home() const { return {tables_.sql, resolved_}; }

  expected<void> add(const control_line& row) const {
    return home().add(tables_.database, row).transform([](bool) {});
  }

  expected<void> create_table() const {
    const auto exists = home().exists(tables_.database);
    if (!exists || *exists)
      return exists.transform([](bool) {});
    return tables_.database.execute(home().ddl(), {}).and_then([this](auto&&) {
      return copy_control_grants(tables_.database, tables_.sql, old_.name,
                                 resolved_);
    });
  }

  /// A cursor's name is a hash, so each possible group has to be tried.
  expected<void> find_groups() {
    const bool has_groups = tables_.of.jobs->has(column_role::group);
    groups_ = {cursor_group(*tables_.of.queue)};
    if (!has_groups
        || !std::ranges::contains(old_.rows, control_rows::cursor_kind,
                                  &control_line::kind))
      return {};
    return tables_.rows("SELECT DISTINCT {group} FROM {jobs}")
      .transform([this](const std::vector<row>& found) {
        for (const auto& one : found)
          groups_.insert(store::text_at(one, 0));
      });
  }

  expected<void> copy_schedule(const control_line& slot) const {
    const auto is_new = home().add(tables_.database, slot);
    if (!is_new)
      return std::unexpected(is_new.error());
    if (!*is_new)
      return store::executor{tables_.database, tables_.sql, resolved_}.execute(
        "UPDATE {inbox_control} SET value = ? WHERE kind = ? AND name = ?",
        {slot.value, slot.kind, slot.name});
    expected<void> done;
    for (const auto& group : groups_)
      done = done.and_then([&] { return move_cursor(slot.name, group); });
    return done;
  }

  /// Without its old cursor, a running process of 0.5.0 cannot take a slot in
  /// the old table any more, and finds the new one.
  expected<void> move_cursor(const std::string& schedule,
                             const std::string& group) const {
    const auto* cursor = find_control_row(
      old_.rows, control_rows::cursor_kind,
      control_rows::cursor_name(resolved_.qualified(), group, schedule));
    if (!cursor)
      return {};
    auto moved = *cursor;
    moved.name = control_rows::cursor_name(resolved_.name(), group, schedule);
    const auto* mark = find_control_row(old_.rows, control_rows::mark_kind,
                                        schedule);
    const auto remove = [&] {
      return control_table{tables_.sql, old_.name}
        .remove(tables_.database, cursor->kind, cursor->name)
        .transform([](bool) {});
    };
    return add(moved)
      .and_then([&] { return mark ? add(*mark) : expected<void>{}; })
      .and_then([&] { return store::write_optional(tables_.database, remove); })
      .transform([](const auto&) {});
  }

  const store::executor& tables_;
  const table_name& resolved_;
  const old_control_table& old_;
  std::set<std::string> groups_;
};

} // namespace

void share_control_table(connection& database, const dialect& sql,
                         const table_name& queue_table) {
  if (sql.name() != "postgres")
    return;
  const auto grants = database.execute(
    first_grants_query,
    std::vector<value>{sql.quote_table(queue_table),
                       sql.quote_table(control_table_name(queue_table))});
  // Errors are left to `doctor`: another process may be granting the same.
  for (std::size_t at = 0; grants && at < grants->rows->size(); ++at)
    (void)database.execute(grants->rows->at(at, 0).as_octets().value_or(""),
                           {});
}

bool old_control_table::has_rows_for(const subscription& queue,
                                     const table_name& resolved) const {
  const auto has_cursor = [&](const control_line& slot) {
    return slot.kind == control_rows::slot_kind
           && find_control_row(rows, control_rows::cursor_kind,
                               control_rows::cursor_name(resolved.qualified(),
                                                         cursor_group(queue),
                                                         slot.name));
  };
  return !unconverted.empty() || std::ranges::any_of(rows, has_cursor);
}

failure old_control_table::needs_migration() const {
  return {errc::schema,
          std::format("{} holds pauses, cancellations or schedule positions "
                      "that belong beside the queue's table; run inboxctl "
                      "migrate or admin::create_tables with this search_path",
                      name.qualified())};
}

expected<std::optional<old_control_table>>
find_old_control_table(connection& database, const dialect& sql,
                       const table_name& spelt, const table_name& resolved) {
  if (!spelt.schema().empty() || resolved.schema().empty())
    return std::nullopt;
  return read_old_control_table(database, sql, spelt, resolved);
}

expected<std::optional<old_control_table>>
find_conversion_source(connection& database, const dialect& sql,
                       const table_name& spelt, const table_name& resolved) {
  auto old = find_old_control_table(database, sql, spelt, resolved);
  if (!old || *old || !spelt.schema().empty() || resolved.schema().empty())
    return old;
  const auto own = read_if_allowed(database, sql, resolved);
  if (!own)
    return std::unexpected(own.error());
  const auto marker = std::ranges::find(*own, std::string_view{converted_kind},
                                        &control_line::kind);
  if (marker == own->end())
    return std::nullopt;
  return table_name::make(marker->name, resolved.name())
    .and_then([&](const table_name& beside) {
      return read_old_control_table(database, sql, beside, resolved);
    });
}

expected<void> copy_control_grants(connection& database, const dialect& sql,
                                   const table_name& old,
                                   const table_name& resolved) {
  const auto grants = database.execute(
    grants_query, std::vector<value>{sql.quote_table(old)});
  if (!grants)
    return std::unexpected(grants.error());
  std::vector<std::string> statements;
  statements.reserve(grants->rows->size());
  for (std::size_t at = 0; at < grants->rows->size(); ++at)
    statements.push_back(std::format(
      "GRANT {} ON {} TO {}", grants->rows->at(at, 0).as_octets().value_or(""),
      sql.quote_table(control_table_name(resolved)),
      grants->rows->at(at, 1).as_octets().value_or("")));
  return store::execute_all(database, statements);
}

expected<void> convert_control_rows(connection& database, const dialect& sql,
                                    const subscription& queue,
                                    const table_name& resolved) {
  const store::executor tables{database, sql, queue};
  // The lock keeps schedules from advancing in the old table meanwhile. A user
  // who may only read that table may not lock it.
  const auto lock = [&tables] {
    return tables.execute("LOCK TABLE {inbox_control} IN EXCLUSIVE MODE");
  };
  return store::write_optional(database, lock)
    .and_then([&](const auto&) {
      return find_conversion_source(database, sql, *tables.of.name, resolved);
    })
    .and_then([&](const std::optional<old_control_table>& old) {
      return old && old->has_rows_for(queue, resolved)
               ? control_conversion{tables, resolved, *old}.run()
               : expected<void>{};
    });
}

} // namespace inbox
