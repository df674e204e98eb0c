#include "inbox/postgres/bind.hpp"

#include <algorithm>

namespace inbox::postgres {

namespace {

using meaning = placeholder::meaning;

/// The role of the column that a placeholder is compared with or written to.
std::optional<column_role> role_of(meaning what) noexcept {
  switch (what) {
    case meaning::group:
    case meaning::destination: return column_role::group;
    case meaning::now:
    case meaning::low_water_mark:
    case meaning::retry_at: return column_role::retry_after;
    case meaning::token:
    case meaning::held_token: return column_role::locked_until;
    case meaning::held_attempt: return column_role::attempt;
    default: return std::nullopt;
  }
}

/// What the column of a role must be; empty when the type will do. Types that
/// the service defined are left to the server to judge.
std::string_view misfit(column_role role, Oid type) noexcept {
  if (!reads_binary(type))
    return {};
  switch (role) {
    case column_role::attempt: return oid::is_integer(type) ? "" : "an integer";
    case column_role::retry_after:
    case column_role::processed_at:
      return oid::is_instant(type) ? "" : "a timestamp";
    case column_role::locked_until:
      return oid::is_instant(type) && type != oid::date ? "" : "a timestamp";
    case column_role::headers:
      return oid::is_text(type) || type == oid::json || type == oid::jsonb
                 || type == oid::bytea
               ? ""
               : "json or text";
    case column_role::payload:
      return oid::is_text(type) || type == oid::json || type == oid::jsonb
                 || type == oid::bytea
               ? ""
               : "bytea, text or json";
    default: return {};
  }
}

expected<void> check_column(const table& of, column_role role, Oid type) {
  const auto needed = misfit(role, type);
  const auto* column = of.find(role);
  if (needed.empty() || !column)
    return {};
  return refuse(errc::schema,
                "the column \"" + column->name + "\" has the role "
                  + std::string{to_string(role)} + " and must be "
                  + std::string{needed} + ", not the type with OID "
                  + std::to_string(type)
                  + "; change the column or name another");
}

} // namespace

expected<arguments> bind(const statement& s, const prepared& how,
                         const bindings& what,
                         std::pmr::memory_resource* room) {
  if (s.params.size() != how.parameters.size())
    return refuse(errc::statement,
                  "the statement has " + std::to_string(how.parameters.size())
                    + " placeholders and " + std::to_string(s.params.size())
                    + " meanings");
  arguments with{room};
  for (std::size_t i = 0; i < s.params.size(); ++i) {
    const auto type = how.parameters[i];
    const bool is_list = s.params[i].what == meaning::ids;
    const auto one = is_list ? std::nullopt
                             : inbox::value_of(s.params[i], what);
    if (!is_list && !one)
      return refuse(errc::statement,
                    "nothing to bind as \""
                      + std::string{to_string(s.params[i].what)} + "\"");
    if (auto added = is_list ? with.add_array(what.ids, type)
                             : with.add(*one, type);
        !added)
      return std::unexpected(added.error());
  }
  return with;
}

expected<void> check_types(const statement& s, const prepared& how,
                           const table& of) {
  for (std::size_t i = 0; i < std::min(s.params.size(), how.parameters.size());
       ++i)
    if (const auto role = role_of(s.params[i].what))
      if (auto ok = check_column(of, *role, how.parameters[i]); !ok)
        return ok;
  // A claim and a fetch return the columns of the description in their order.
  const auto columns = of.columns();
  if (how.results.size() == columns.size() && columns.size() > 1)
    for (std::size_t i = 0; i < columns.size(); ++i)
      // A claim answers NULL for the lease, which says nothing about its type.
      if (how.columns[i] == columns[i].name
          && columns[i].role != column_role::locked_until)
        if (auto ok = check_column(of, columns[i].role, how.results[i]); !ok)
          return ok;
  return {};
}

} // namespace inbox::postgres
