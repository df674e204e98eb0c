#include "inbox/store/copied_columns.hpp"

#include <algorithm>

namespace inbox {

namespace {

using stored_columns = std::span<const stored_column>;

column_role role_in(const table& t, const std::string& column) {
  const auto* c = find_named(t.columns(), column);
  return c ? c->role : column_role::data;
}

/// Whether a row gets a new value there, and not the one that it had.
bool begins_anew(const mending& what, column_role role,
                 const stored_column& there) {
  const bool is_dead = what.which == mending::rows::dead;
  switch (role) {
    case column_role::id:
      return !is_dead && there.is_filled && there.type == column_type::integer;
    case column_role::retry_after:
      return is_dead || !what.of.description.has(role);
    case column_role::group:
    case column_role::attempt:
    case column_role::locked_until:
    case column_role::status:
    case column_role::result:
    case column_role::progress:
    case column_role::processed_at: return true;
    default: return there.is_computed;
  }
}

/// What the other table's column is filled from; null when there is nothing.
const stored_column* source_of(const mending& what, column_role role,
                               const std::string& name, stored_columns here) {
  const bool is_named = std::ranges::count(named_roles, role) > 0;
  const auto* same = is_named ? what.of.description.find(role) : nullptr;
  return find_named(here, same ? same->name : name);
}

std::unexpected<failure> unfilled(const mending& what, const stored_column& c) {
  const auto to = what.to->description.name().qualified();
  return refuse(errc::schema,
                "column \"" + c.name + "\" of " + to
                  + " is NOT NULL, has no default, and the moved jobs have no "
                    "value for it; allow NULL, or give it a default");
}

/// What only the table that they leave has.
expected<std::vector<std::string>> lost_of(const mending& what,
                                           stored_columns here) {
  std::vector<std::string> lost;
  for (const auto& c : here) {
    const auto role = role_in(what.of.description, c.name);
    if (begins_anew(what, role, c) || role == column_role::id
        || std::ranges::count(what.columns, c.name, &copied_column::here) > 0)
      continue;
    if (role == column_role::payload)
      return refuse(errc::schema, what.to->description.name().qualified()
                                    + " has no column for the payload \""
                                    + c.name
                                    + "\", which would be lost; describe one");
    lost.push_back(c.name);
  }
  return lost;
}

} // namespace

expected<std::vector<std::string>> copy_columns(connection& on, mending& what) {
  const auto here = on.examine(what.of, what.from());
  if (!here)
    return std::unexpected(here.error());
  const auto& to = what.to->description;
  const auto there = on.examine(*what.to, to.name());
  if (!there)
    return std::unexpected(there.error());
  for (const auto& c : there->columns) {
    const auto role = role_in(to, c.name);
    if (begins_anew(what, role, c))
      continue;
    if (const auto* from = source_of(what, role, c.name, here->columns))
      what.columns.push_back({c.name, from->name});
    else if (!c.may_be_null && !c.is_filled)
      return unfilled(what, c);
  }
  return lost_of(what, here->columns);
}

} // namespace inbox
