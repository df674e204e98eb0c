#include "inbox/sql/inspect.hpp"
#include "inbox/sqlite/dialect.hpp"
#include "inbox/sqlite/due_times.hpp"

namespace inbox::sqlite {

using namespace sql;

namespace {

std::vector<fragment> order(const table& t) {
  std::vector<fragment> keys{named(t.find(column_role::priority))};
  if (t.has(column_role::retry_after))
    for (auto& key : due_order(t))
      keys.push_back(std::move(key));
  keys.push_back(named(&t.id()));
  return keys;
}

} // namespace

inspection dialect::inspect(const subscription& s) const {
  const auto& t = s.description;
  return {.speaks = *this,
          .of = s,
          .due = t.has(column_role::retry_after) ? is_due(t) : fragment{},
          .age = expression(t.find(column_role::retry_after),
                            "(julianday(?) - julianday($)) * 86400.0",
                            bound(placeholder::meaning::now)),
          .order = order(t),
          .free = is_free(t),
          .instant_function = "julianday"};
}

} // namespace inbox::sqlite
