#include "inbox/statements/status.hpp"

#include "inbox/statements/conditions.hpp"
#include "inbox/statements/value_size.hpp"
#include "inbox/table/detail/status_values.hpp"

namespace inbox::sql {

namespace {

fragment status_text(const value& status) {
  return literal(inbox::detail::status_literal(status));
}

} // namespace

fragment has_status(const table& t, const std::vector<value>& statuses) {
  return expression(t.find(column_role::status),
                    statuses.size() == 1 ? "$ = ?" : "$ IN (?)",
                    literal(inbox::detail::status_list(statuses)));
}

fragment has_unfinished_status(const table& t) {
  return has_status(t, inbox::detail::unfinished_statuses(t.status_values()));
}

/// Without IS TRUE, Postgres may read all of a partial index of unfinished jobs
/// for each id while its statistics say that there are none.
fragment keeps_unfinished_status(const table& t) {
  return expression(t.find(column_role::status), "(?) IS TRUE",
                    has_unfinished_status(t));
}

fragment has_dead_status(const table& t) {
  return has_status(t, {t.status_values().dead});
}

fragment has_finished_status(const table& t) {
  return has_status(t, inbox::detail::finished_statuses(t.status_values()));
}

fragment set_status(const table& t, const value& status) {
  return assign(t.find(column_role::status), status_text(status));
}

fragment set_running(const table& t) {
  return t.kind() == form::row_lock ? fragment{}
                                    : set_status(t, t.status_values().running);
}

fragment reset_running(const table& t) {
  const auto& statuses = t.status_values();
  return expression(
    t.find(column_role::status), "$ = CASE $ WHEN ? ELSE $ END",
    literal(inbox::detail::status_literal(statuses.running) + " THEN "
            + inbox::detail::status_literal(statuses.ready)));
}

fragment as_claimed(const table& t, const table_column& c) {
  if (c.role != column_role::status || t.kind() == form::row_lock)
    return unless_deferred(t, c);
  return expression(&c, "? AS $", status_text(t.status_values().running));
}

} // namespace inbox::sql
