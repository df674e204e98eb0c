#include "inbox/sql/common_dialect.hpp"

#include "inbox/sql/build.hpp"
#include "inbox/sql/inspect.hpp"

namespace inbox::sql {

expected<statement>
common_dialect::insert(const table& t, std::span<const std::uint16_t> columns,
                       std::size_t rows) const {
  return sql::insert(*this, t, columns, rows);
}

expected<look_statements> common_dialect::look(const subscription& s) const {
  return build(s).transform([&](const auto&) { return sql::look(inspect(s)); });
}

expected<statement> common_dialect::administer(const subscription& s,
                                               const admin_query& what) const {
  return sql::administer(inspect(s), what, record_spelling());
}

expected<record_statements> common_dialect::records(const table& t) const {
  return sql::records(*this, t, record_spelling());
}

} // namespace inbox::sql
