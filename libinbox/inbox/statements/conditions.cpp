#include "inbox/statements/conditions.hpp"

#include <algorithm>

#include "inbox/statements/exact_text.hpp"
#include "inbox/statements/plan_hints.hpp"

namespace inbox::sql {

using meaning = placeholder::meaning;

fragment literal(std::string sql) {
  return [sql = std::move(sql)](writer& w) { w.text(sql); };
}

fragment bound(meaning what) {
  return [=](writer& w) { w.bind(what); };
}

fragment named(const table_column* c) {
  return expression(c, "$");
}

fragment expression(const table_column* c, std::string_view form,
                    fragment value) {
  if (!c)
    return {};
  return [c, form, value = std::move(value)](writer& w) {
    for (std::size_t at = 0; at < form.size();) {
      const auto end = std::min(form.find_first_of("$?", at), form.size());
      w.text(form.substr(at, end - at));
      if (end < form.size())
        form[end] == '$' ? w.name(*c) : w.put(value);
      at = end + 1;
    }
  };
}

fragment assign(const table_column* to, fragment value) {
  return value ? expression(to, "$ = ?", std::move(value)) : fragment{};
}

fragment of_group(const table& t) {
  auto group = equals_exactly(t.find(column_role::group), meaning::group);
  if (!t.only_row())
    return group;
  auto row = expression(&t.id(), "$ = ?", bound(meaning::only_row));
  if (!group)
    return row;
  return [group = std::move(group), row = std::move(row)](writer& w) {
    w.put(group).text(" AND ").put(row);
  };
}

fragment of_destination(const table& t) {
  return equals_exactly(t.find(column_role::group), meaning::destination);
}

fragment not_processed(const table& t) {
  const auto* mark = t.find(column_role::processed_at);
  const auto unfinished = mark && t.has(column_role::status)
                            ? expression(mark, "$ IS NULL AND ?",
                                         has_unfinished_status(t))
                            : indexed_as_unfinished(t);
  return t.only_row() ? as_filter(unfinished) : unfinished;
}

fragment indexed_as_unfinished(const table& t) {
  const auto* mark = t.find(column_role::processed_at);
  return mark ? expression(mark, "$ IS NULL") : has_unfinished_status(t);
}

fragment first_attempt(const table& t) {
  return literal(std::to_string(t.attempts_from()));
}

fragment unless_skipped(const table& t, fragment is_free) {
  if (t.skip_condition().empty())
    return is_free;
  return [&t, is_free = std::move(is_free)](writer& w) {
    w.text("(");
    if (is_free)
      w.put(is_free).text(" AND ");
    w.put(expression(&t.id(), t.skip_condition(), bound(meaning::skipped)));
    w.text(")");
  };
}

fragment not_leased(const table& t) {
  return unless_skipped(t, expression(t.find(column_role::locked_until),
                                      "($ IS NULL OR $ <= ?)",
                                      bound(meaning::now)));
}

fragment has_id(const table& t) {
  return expression(&t.id(), "$ = ?", bound(meaning::id));
}

fragment has_id_in_array(const table& t) {
  return expression(&t.id(), "$ = ANY(?)", bound(meaning::ids));
}

fragment has_id_in_list(const table& t) {
  return expression(&t.id(), "$ IN (?)", bound(meaning::ids));
}

fragment has_one_of(const table& t, std::size_t ids) {
  return expression(&t.id(), "$ IN (?)", [ids](writer& w) {
    w.list(std::vector<fragment>(ids, bound(meaning::ids)));
  });
}

fragment has_token(const table& t) {
  return expression(t.find(column_role::locked_until), "$ = ?",
                    bound(meaning::held_token));
}

fragment has_attempt(const table& t) {
  if (t.kind() != form::lease)
    return {};
  return expression(t.find(column_role::attempt), "$ = ?",
                    bound(meaning::held_attempt));
}

} // namespace inbox::sql
