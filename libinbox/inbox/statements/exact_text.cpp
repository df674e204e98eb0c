#include "inbox/statements/exact_text.hpp"

#include "inbox/statements/conditions.hpp"

namespace inbox::sql {

fragment exact_text(const table_column* column, std::string_view prefix) {
  return [column, prefix](writer& out) {
    if (const auto form = out.traits().exact_text; !form.empty())
      out.text(prefix).put(expression(column, form));
  };
}

fragment equals_exactly(const table_column* column, placeholder::meaning text) {
  if (!column)
    return {};
  return [column, text](writer& out) {
    out.name(*column).text(" = ").bind(text);
    if (!out.traits().exact_text.empty())
      out.put(exact_text(column, " AND ")).text(" = ").bind(text);
  };
}

fragment of_group_for_range(const table& jobs) {
  return [&jobs](writer& out) {
    out.put(expression(jobs.find(column_role::group),
                       out.traits().equality_hides_range ? "$ >= ? AND $ <= ?"
                                                         : "$ = ?",
                       bound(placeholder::meaning::group)));
  };
}

} // namespace inbox::sql
