#include "inbox/postgres/claim.hpp"

namespace inbox::postgres {

using namespace sql;

namespace {

/// The id of the group's first unfinished row, due or not. The index has rows
/// without a due time last, although they come first.
void first_of_group(writer& w, const table& t) {
  const auto first = [&](const fragment& which) {
    w.text("SELECT ").name(t.id()).text(" FROM ").name(t.name());
    w.where({of_group(t), which, not_processed(t)});
    w.order_by(due_order(t)).text(" LIMIT 1");
  };
  const auto* due = t.find(column_role::retry_after);
  if (!due || t.has(column_role::priority))
    return first({});
  w.text("SELECT ").name(t.id()).text(" FROM (");
  first(expression(due, "$ IS NULL"));
  w.text(") AS undated UNION ALL SELECT ").name(t.id()).text(" FROM (");
  first({});
  w.text(") AS dated LIMIT 1");
}

/// Nobody holds a row of the group by a lease. The last end of a lease is what
/// an index tells at once; for NOT EXISTS the server would read the table.
fragment none_leased(const table& t) {
  const auto* until = t.find(column_role::locked_until);
  if (!until)
    return {};
  return [&t, until](writer& w) {
    w.text("COALESCE((SELECT max(").name(*until).text(") FROM ");
    w.name(t.name()).where({of_group(t), not_processed(t)}).text(") <= ");
    w.bind(placeholder::meaning::now).text(", true)");
  };
}

} // namespace

void due_head(writer& w, const table& t, const std::vector<fragment>& what,
              std::string_view end) {
  const auto is_first = expression(&t.id(), "$ = (?)",
                                   [&t](writer& to) { first_of_group(to, t); });
  w.text("SELECT ").list(what).text(" FROM ").name(t.name());
  w.where({literal("current_setting('inbox.guard', true) IS DISTINCT FROM "
                   "'false'"),
           is_first, is_due(t), not_leased(t), none_leased(t)});
  w.text(end);
}

/// The answer is kept for the claim, which travels in the same trip. The claim
/// sees the table as it is once the lock is taken.
///
/// The turn belongs to the table that the name resolves to.
statement guard(const inbox::dialect& speaks, const table& t) {
  writer w{speaks};
  w.text("SELECT set_config('inbox.guard', pg_try_advisory_xact_lock("
         "hashtextextended(");
  w.bind(placeholder::meaning::group).text("::text, to_regclass(");
  w.text(quoted_text(speaks.quote_table(t.name())));
  return w.text(")::oid::bigint))::text, true)").finish();
}

} // namespace inbox::postgres
