#include "inbox/sql/records.hpp"

#include "inbox/sql/custom.hpp"
#include "inbox/statements/conditions.hpp"
#include "inbox/statements/exact_text.hpp"
#include "inbox/table/outbox_tables.hpp"

namespace inbox::sql {

namespace {

using meaning = placeholder::meaning;

constexpr std::size_t ids_a_page = 1000;

statement mark(const dialect& speaks, const table& t, std::size_t ids) {
  writer w{speaks};
  if (const auto* processed = t.find(column_role::processed_at))
    w.text("UPDATE ").name(t.name()).set(
      {assign(processed, bound(meaning::now))});
  else
    w.text("DELETE FROM ").name(t.name());
  return w.where({has_one_of(t, ids), not_processed(t)}).finish();
}

/// Whoever sends a new record has until its due time; where there is none, the
/// caller binds an earlier instant.
fragment is_old(const table& t) {
  const auto* due = t.find(column_role::retry_after);
  return expression(due ? due : t.find(column_role::created_at),
                    "($ IS NULL OR $ <= ?)", bound(meaning::now));
}

statement waiting(const dialect& speaks, const table& t, fragment behind) {
  writer w{speaks};
  w.text("SELECT ").name(t.id()).text(" FROM ").name(t.name());
  w.where({of_group(t), not_processed(t), is_old(t), std::move(behind)});
  w.order_by({named(&t.id())});
  return w.text(" LIMIT " + std::to_string(ids_a_page)).finish();
}

statement read(const dialect& speaks, const table& t) {
  writer w{speaks};
  std::vector<fragment> columns{named(t.find(column_role::payload)),
                                named(t.find(column_role::headers))};
  for (const auto& column : t.columns())
    if (column.is_header || column.role == column_role::partition_key
        || column.role == column_role::created_at
        || (column.role == column_role::data && is_debezium_outbox(t)))
      columns.push_back(named(&column));
  w.text("SELECT ").list(columns);
  w.text(" FROM ").name(t.name());
  return w.where({has_id(t), not_processed(t)}).finish();
}

statement state(const dialect& speaks, const table& t) {
  const auto* processed = t.find(column_role::processed_at);
  writer w{speaks};
  w.text("SELECT ").name(processed ? *processed : t.id()).text(", ");
  w.name(*t.find(column_role::payload)).text(" FROM ");
  return w.name(t.name()).where({has_id(t)}).finish();
}

fragment column_or_null(const table& t, column_role role) {
  return t.has(role) ? named(t.find(role)) : literal("NULL");
}

/// @param all also those that are processed, which may be very many.
statement count_records(const dialect& speaks, const table& t,
                        const record_style& style, bool all) {
  const auto mark = column_or_null(t, column_role::processed_at);
  const auto* since = t.find(column_role::created_at);
  if (!since)
    since = t.find(column_role::retry_after);
  writer w{speaks};
  w.text("SELECT count(*), count(").put(mark).text("), min(CASE WHEN ");
  w.put(mark).text(" IS NULL THEN ");
  w.put(since ? expression(since, style.time) : literal("NULL"));
  w.text(" END) FROM ").name(t.name());
  return w.where({of_group(t), all ? fragment{} : not_processed(t)}).finish();
}

expected<statement> count_failed(const dialect& speaks, const table& t) {
  const auto* error = t.find(column_role::last_error);
  if (!error)
    return refuse(
      errc::missing_role,
      "the table has no last_error column; add one to its description");
  writer w{speaks};
  w.text("SELECT count(").name(*error).text(") FROM ").name(t.name());
  return w.where({of_group(t), not_processed(t)}).finish();
}

expected<statement> count_names(const dialect& speaks, const table& t) {
  if (!t.has(column_role::group))
    return refuse(errc::missing_role, "the table has no name column");
  const auto name = named(t.find(column_role::group));
  writer w{speaks};
  w.text("SELECT ").put(name).text(", count(*) FROM ").name(t.name());
  w.where({not_processed(t)}).text(" GROUP BY ").put(name);
  w.put(exact_text(t.find(column_role::group), ", "));
  return w.order_by({name}).finish();
}

/// Lists records, or finds one.
statement select_records(const dialect& speaks, const table& t,
                         const admin_query& what) {
  using enum column_role;
  std::vector<fragment> columns;
  for (const auto role : {id, created_at, processed_at, attempt, last_error})
    columns.push_back(column_or_null(t, role));
  for (const auto role : {headers, payload})
    columns.push_back(what.what == admin_query::kind::show_record
                        ? column_or_null(t, role)
                        : literal("NULL"));
  columns.push_back(column_or_null(t, partition_key));
  writer w{speaks};
  w.text("SELECT ").list(columns).text(" FROM ").name(t.name());
  if (what.what != admin_query::kind::list_records)
    return w.where({has_id(t), of_group(t)}).finish();
  w.where({of_group(t), what.state ? not_processed(t) : fragment{},
           expression(what.after_id ? &t.id() : nullptr, "$ > ?",
                      bound(meaning::id))});
  w.order_by({named(&t.id())});
  return w.text(" LIMIT " + std::to_string(what.limit)).finish();
}

statement resend(const dialect& speaks, const table& t,
                 const record_style& style) {
  const std::vector<fragment> fresh{
    assign(t.find(column_role::processed_at), literal("NULL")),
    assign(t.find(column_role::retry_after), bound(meaning::now)),
    assign(t.find(column_role::attempt), first_attempt(t)),
    assign(t.find(column_role::locked_until),
           literal(std::string{style.no_lease}))};
  if (std::ranges::all_of(fresh, std::logical_not{}))
    return {};
  writer w{speaks};
  w.text("UPDATE ").name(t.name()).set(fresh);
  return w.where({has_id(t), of_group(t)}).finish();
}

expected<void> put_custom(record_statements& to, const dialect& speaks,
                          const table& t) {
  for (const auto e : {event::fetch, event::ack, event::discard, event::retry,
                       event::recover}) {
    auto own = custom_statements(t, e, speaks, form::row_lock);
    if (!own)
      return std::unexpected(own.error());
    if (!own->empty())
      to.custom.emplace(e, std::move(*own));
  }
  return {};
}

expected<void> check_roles(const table& t) {
  if (t.has(column_role::status))
    return refuse(errc::declaration,
                  "an outbox table cannot have the role status; mark sent "
                  "records with processed_at, or with a custom ack");
  for (const auto role : {column_role::group, column_role::payload})
    if (!t.has(role) && !(role == column_role::group && is_debezium_outbox(t)))
      return refuse(
        errc::missing_role,
        "a table of records needs a column for the message's "
          + std::string{role == column_role::group ? "name" : "payload"}
          + "; add one to its description");
  return {};
}

} // namespace

expected<record_statements> records(const dialect& speaks, const table& t,
                                    const record_style& style) {
  record_statements all;
  auto built = check_roles(t)
                 .and_then([&] { return put_custom(all, speaks, t); })
                 .transform_error([&t](failure why) {
                   return std::move(why).on_table(t.name().qualified());
                 });
  if (!built)
    return std::unexpected(built.error());
  all.state = state(speaks, t);
  for (const auto ids : many_ids)
    all.mark.push_back({ids, mark(speaks, t, ids)});
  all.first = waiting(speaks, t, {});
  all.next = waiting(speaks, t,
                     expression(&t.id(), "$ > ?", bound(meaning::id)));
  all.page = ids_a_page;
  all.read = read(speaks, t);
  all.count = count_records(speaks, t, style, false);
  return all;
}

expected<statement> administer_records(const dialect& speaks, const table& t,
                                       const admin_query& what,
                                       const record_style& style) {
  return check_roles(t).and_then([&]() -> expected<statement> {
    switch (what.what) {
      case admin_query::kind::count_records:
        return count_records(speaks, t, style, true);
      case admin_query::kind::count_failed_records:
        return count_failed(speaks, t);
      case admin_query::kind::count_record_names: return count_names(speaks, t);
      case admin_query::kind::resend_record: return resend(speaks, t, style);
      default: return select_records(speaks, t, what);
    }
  });
}

} // namespace inbox::sql
