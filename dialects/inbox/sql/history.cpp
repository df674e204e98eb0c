#include "inbox/sql/history.hpp"

#include "inbox/decisions/settle.hpp"
#include "inbox/statements/conditions.hpp"

namespace inbox::sql {

namespace {

/// The attempt that failed. A claim has counted the next one already, unless it
/// holds the row by its transaction.
fragment failed_attempt(const table& t) {
  if (t.attempts_from() == 0)
    return expression(t.find(column_role::attempt), t.kind() == form::row_lock
                                                      ? "(COALESCE($, 0) + 1)"
                                                      : "$");
  return expression(t.find(column_role::attempt),
                    t.kind() == form::row_lock ? "COALESCE($, 1)" : "($ - 1)");
}

} // namespace

fragment longer_history(const table& t, const history_style& how) {
  const auto* c = t.find(column_role::history);
  if (!c)
    return {};
  return [&t, c, how](writer& w) {
    w.text(how.begin).name(*c).text(how.behind_old);
    w.text(how.between).text(how.now);
    if (const auto attempt = failed_attempt(t))
      w.text(how.between).text("' attempt '").text(how.between).put(attempt);
    w.text(how.between).text("': '").text(how.between).text("COALESCE(");
    w.bind(placeholder::meaning::error).text(", 'no reason given')");
    w.text(how.end).text(std::to_string(longest_history)).text(")");
  };
}

fragment noted_history(const table_column& history, const history_style& style,
                       std::string_view note) {
  return [&history, style, note](writer& out) {
    out.text(style.begin).name(history).text(style.behind_old);
    out.text(style.between).text(style.now).text(style.between);
    out.text("' ").text(note).text("'").text(style.end);
    out.text(std::to_string(longest_history)).text(")");
  };
}

} // namespace inbox::sql
