#include "inbox/sql/inspect.hpp"
#include "inbox/postgres/claim.hpp"
#include "inbox/postgres/dialect.hpp"

namespace inbox::postgres {

using namespace sql;

inspection dialect::inspect(const subscription& s) const {
  const auto& t = s.description;
  return {
    .speaks = *this,
    .of = s,
    .due = is_due(t),
    .age = expression(t.find(column_role::retry_after),
                      "CASE WHEN isfinite($) THEN EXTRACT(EPOCH FROM ? - "
                      "$)::double precision END",
                      now(t)),
    .order = sql::due_order(t),
    .free = sql::not_leased(t),
    .key_is_held = t.kind() == form::advisory ? key_is_held(t) : fragment{},
    .later = expression(t.find(column_role::retry_after), "$ > ?", now(t)),
    .now = now(t),
    .as_text = "CAST($ AS text)",
    // There is no min of uuid or bytea. In an array, NULL sorts last.
    .minimum = "(min(ARRAY[?]))[1]"};
}

} // namespace inbox::postgres
