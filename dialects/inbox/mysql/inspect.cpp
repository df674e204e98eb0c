#include "inbox/sql/inspect.hpp"
#include "inbox/mysql/claim.hpp"
#include "inbox/mysql/dialect.hpp"

namespace inbox::mysql {

using namespace sql;

namespace {

/// MySQL and MariaDB have different words for the weakest lock. Each skips the
/// comment that holds those of the other.
constexpr auto lock_free_rows
  = " /*M! LOCK IN SHARE MODE */ /*!80001 FOR SHARE */ SKIP LOCKED) ";

} // namespace

inspection dialect::inspect(const subscription& s) const {
  const auto& t = s.description;
  return {
    .speaks = *this,
    .of = s,
    .due = is_due(t),
    .age = expression(t.find(column_role::retry_after),
                      "TIMESTAMPDIFF(MICROSECOND, $, ?) / 1e6", now(t)),
    .order = sql::due_order(t),
    .free = sql::not_leased(t),
    .begin_free = "WITH free AS (",
    .end_free = lock_free_rows,
    .key_is_held = t.kind() == form::advisory ? key_is_held(t) : fragment{},
    .later = expression(t.find(column_role::retry_after), "$ > ?", now(t)),
    .now = now(t)};
}

} // namespace inbox::mysql
