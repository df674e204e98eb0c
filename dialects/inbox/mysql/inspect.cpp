#include "inbox/mysql/claim.hpp"
#include "inbox/mysql/dialect.hpp"
#include "inbox/mysql/examine.hpp"

namespace inbox::mysql {

using namespace sql;

namespace {

/// MySQL and MariaDB have different words for the weakest lock. Each skips the
/// comment that holds those of the other.
constexpr auto lock_free_rows
  = " /*M! LOCK IN SHARE MODE */ /*!80001 FOR SHARE */ SKIP LOCKED) ";

} // namespace

inspection inspect(const inbox::dialect& speaks, const subscription& s) {
  const auto& t = s.description;
  return {
    .speaks = speaks,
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

expected<look_statements> dialect::look(const subscription& s) const {
  return build(s).map(
    [&](const auto&) { return sql::look(inspect(*this, s)); });
}

expected<statement> dialect::administer(const subscription& s,
                                        const admin_query& what) const {
  return sql::administer(inspect(*this, s), what);
}

} // namespace inbox::mysql
