#include "inbox/sqlite/due_times.hpp"

#include "inbox/table/standard_table.hpp"

namespace inbox::sqlite {

using namespace sql;

namespace {

constexpr auto now = placeholder::meaning::now;

const table_column& due(const table& t) {
  return *t.find(column_role::retry_after);
}

/// An expression about a column in which each `?` is the present instant.
fragment around(const table_column& c, std::string_view form) {
  return expression(&c, form, bound(now));
}

/// The parts of the index in which times sort by their text and not by their
/// instant. Numbers come before all text. A text as "2026-01-02T03:04" comes
/// after the plain times of its day, which may be tomorrow where the producer
/// is. Then there are Julian days that are kept as text.
constexpr auto stretches
  = "(SELECT -1e999 AS inbox_low, '' AS inbox_high "
    "UNION ALL SELECT date(?) || 'T', date(?) || 'U' "
    "UNION ALL SELECT date(?, '+1 day') || 'T', date(?, '+1 day') || 'U' "
    "UNION ALL SELECT '24', '25') CROSS JOIN ";

/// Selects more rows than the claim takes, since the first ones by text need
/// not be the first by instant.
void ids_apart(writer& w, const table& t) {
  const auto& c = due(t);
  w.text("SELECT * FROM (SELECT ").name(t.id()).text(" AS libinbox_id FROM ");
  w.put(around(c, stretches)).name(t.name());
  w.where({of_group(t), around(c, "$ > inbox_low AND $ < inbox_high"),
           has_come(c), not_processed(t), is_free(t)});
  w.text(" LIMIT 100 + ").bind(placeholder::meaning::limit).text(")");
}

/// A time such as "2026-01-02 05:04+02:00" stands among those of delayed rows.
/// There may be a million of these, and to look at one costs 0.2 us. So only
/// the nearest are looked at.
void ids_among_delayed(writer& w, const table& t) {
  const auto& c = due(t);
  w.text("SELECT ").name(t.id()).text(" FROM (SELECT ").name(t.id());
  w.text(", ").name(c).text(" FROM ").name(t.name());
  w.where({of_group(t), around(c, "$ > ? AND $ < datetime(?, '+15 hours')"),
           not_processed(t)});
  w.order_by({named(&c)})
    .text(" LIMIT 200)")
    .where({has_come(c), around(c, "substr($, 11, 1) <> 'T'")});
}

/// The stretches of one priority that a claim reads, in index order.
void put_stretches_from_horizon(writer& w, const table& t) {
  const auto horizon = bound(placeholder::meaning::due_horizon);
  w.text("(SELECT '' AS inbox_low, ").put(horizon).text(" AS inbox_high");
  for (const auto* stretch :
       {"date(?) || 'T'), date(?) || 'U'",
        "date(?, '+1 day') || 'T'), date(?, '+1 day') || 'U'", "'24'), '25'"}) {
    w.text(" UNION ALL SELECT max(").put(horizon).text(", ");
    w.put(around(due(t), stretch));
  }
  w.text(")");
}

void put_lowest_priority(writer& w, const table& t, const fragment& above) {
  w.text("(SELECT priority FROM ").name(t.name());
  w.where({of_group(t), above, indexed_as_unfinished(t)});
  w.text(" ORDER BY priority LIMIT 1)");
}

/// Selects the priorities in use, from the lowest.
void put_priorities(writer& w, const table& t) {
  w.text("(WITH RECURSIVE inbox_priorities (libinbox_priority) AS (SELECT ");
  put_lowest_priority(w, t, {});
  w.text(" UNION ALL SELECT ");
  put_lowest_priority(w, t, literal("priority > libinbox_priority"));
  w.text(" FROM inbox_priorities WHERE libinbox_priority IS NOT NULL) SELECT * "
         "FROM inbox_priorities)");
}

/// The date functions also read the word "now", and octets.
fragment unreadable(const table& t, std::string_view within) {
  return [&t, within](writer& w) {
    const auto& c = due(t);
    w.text("SELECT ").name(t.id()).text(", ").name(c);
    w.text(" FROM ").name(t.name());
    w.where({of_group(t), not_processed(t), around(c, within),
             around(c, "(julianday($) IS NULL OR $ NOT GLOB '[0-9]*' OR "
                       "typeof($) = 'blob')")});
    if (is_standard_table(t)) // so that the due time bounds the index
      put_priorities(w.text(" AND priority IN "), t);
  };
}

} // namespace

/// The date functions count milliseconds. Of two times within the same one, the
/// text tells which is later.
fragment has_come(const table_column& c) {
  return around(c, "(julianday($), $) <= (julianday(?), ?)");
}

/// A number that is too large for a Julian day is Unix time. Its first ten
/// digits are the seconds, whatever its unit, and the rest is rounded up.
fragment is_free(const table& t) {
  return unless_skipped(
    t, expression(t.find(column_role::locked_until),
                  "($ IS NULL OR (coalesce(julianday($), julianday(substr($, "
                  "1, 10) + 1, 'unixepoch'), 0), $) <= (julianday(?), ?))",
                  bound(now)));
}

fragment has_no_due_time(const table& t) {
  return around(due(t), "$ IS NULL");
}

/// The cheap condition comes first. No text is two days away from its instant.
fragment is_due(const table& t) {
  return [&t](writer& w) {
    w.text("(").put(has_no_due_time(t)).text(" OR (");
    w.put(
      around(due(t), "($ < date(?, '+2 days') OR $ BETWEEN '24' AND '25')"));
    w.text(" AND ").put(has_come(due(t))).text("))");
  };
}

fragment is_due_by_text(const table& t, from begin) {
  return [&t, begin](writer& w) {
    // Many columns hold whole seconds, and a mark has microseconds.
    if (begin == from::mark)
      w.put(expression(&due(t), "$ >= substr(?, 1, 19)",
                       bound(placeholder::meaning::low_water_mark)));
    else
      w.put(expression(&due(t), "$ > ''"));
    w.put(around(due(t), " AND $ <= ? AND ")).put(has_come(due(t)));
  };
}

fragment due_apart(const table& t) {
  return [&t](writer& w) {
    w.text("(");
    ids_apart(w, t);
    w.text(" UNION ALL ");
    ids_among_delayed(w, t);
    w.text(") CROSS JOIN ").name(t.name());
    w.text(" ON ").name(t.id()).text(" = libinbox_id");
  };
}

/// CROSS JOIN fixes the order of the loops.
fragment from_due_by_priority(const table& t) {
  return [&t](writer& w) {
    put_priorities(w.text(" FROM "), t);
    put_stretches_from_horizon(w.text(" CROSS JOIN "), t);
    w.text(" CROSS JOIN ").name(t.name());
    w.where({of_group(t), literal("priority = libinbox_priority"),
             around(due(t), "$ > inbox_low AND $ <= inbox_high"),
             has_come(due(t)), not_processed(t), is_free(t)});
  };
}

fragment plain_due_time(const table& t) {
  return around(due(t), "strftime('%Y-%m-%d %H:%M:%f', $) AS $");
}

std::vector<fragment> due_order(const table& t) {
  return {around(due(t), "julianday($)"), named(&due(t))};
}

statement find_unreadable(const inbox::dialect& speaks, const table& t) {
  writer w{speaks};
  return w.put(unreadable(t, "$ IS NOT NULL")).text(" LIMIT 10").finish();
}

statement find_stranded(const inbox::dialect& speaks, const table& t) {
  writer w{speaks};
  w.put(unreadable(t, "$ <= ?")).text(" UNION ALL ");
  w.put(unreadable(t, "$ > strftime('%Y-13', ?) AND "
                      "$ < strftime('%Y', ?, '+1 year')"));
  w.text(" UNION ALL ")
    .put(unreadable(t, "$ > strftime('%Y', ?, '+12 years')"));
  return w.text(" LIMIT 10").finish();
}

} // namespace inbox::sqlite
