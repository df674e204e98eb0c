#include "inbox/statements/writer.hpp"

namespace inbox::sql {

std::string quoted(std::string_view name, char mark) {
  std::string text{mark};
  for (const auto c : name)
    text.append(c == mark ? 2 : 1, c);
  return text += mark;
}

std::string quoted_text(std::string_view text) {
  return quoted(text, '\'');
}

writer& writer::text(std::string_view sql) {
  written_.text += sql;
  return *this;
}

writer& writer::name(std::string_view identifier) {
  return text(speaks_.quote(identifier));
}

writer& writer::name(const table_name& t) {
  return text(speaks_.quote_table(t));
}

writer& writer::names(std::span<const table_column> columns) {
  std::string_view separator;
  for (const auto& c : columns) {
    text(separator).name(c);
    separator = ", ";
  }
  return *this;
}

writer& writer::bind(placeholder what) {
  written_.params.push_back(what);
  return text(speaks_.placeholder(written_.params.size()));
}

writer& writer::bind_value(value known) {
  values_.push_back(std::move(known));
  return bind(placeholder::meaning::value);
}

writer& writer::put(const fragment& p) {
  if (p)
    p(*this);
  return *this;
}

writer& writer::list(std::span<const fragment> fragments) {
  return joined(fragments, "", ", ");
}

writer& writer::set(const std::vector<fragment>& assignments) {
  return joined(assignments, " SET ", ", ");
}

writer& writer::where(const std::vector<fragment>& conditions) {
  return joined(conditions, " WHERE ", " AND ");
}

writer& writer::order_by(const std::vector<fragment>& keys) {
  return joined(keys, " ORDER BY ", ", ");
}

writer& writer::joined(std::span<const fragment> fragments,
                       std::string_view before, std::string_view between) {
  for (const auto& p : fragments) {
    if (!p)
      continue;
    text(before).put(p);
    before = between;
  }
  return *this;
}

} // namespace inbox::sql
