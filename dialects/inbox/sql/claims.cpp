#include "inbox/sql/claims.hpp"

#include <algorithm>

#include "inbox/statements/plan_hints.hpp"
#include "inbox/table/outbox_tables.hpp"
#include "inbox/table/standard_table.hpp"

namespace inbox::sql {

bool can_begin_at_mark(const table& t) {
  return t.has(column_role::retry_after) && !t.has(column_role::priority)
         && !t.has(column_role::partition_key) && !t.is_fifo();
}

bool has_claim_start(const table& t) {
  return is_standard_table(t) || is_standard_outbox(t);
}

fragment bound_mark(claim_start::part what, std::string_view cast,
                    std::size_t mark) {
  return [=](writer& w) {
    w.bind(claim_start::placeholder_for(what, mark)).text(cast);
  };
}

void put_claims(statement_set& to, const claim_writer& write) {
  const auto& t = to.description();
  const bool has_mark = t.kind() != form::advisory && can_begin_at_mark(t);
  for (const auto limit : claim_limits(to.of()))
    to.put_claim(
      {limit, write(limit, from::start),
       has_mark ? std::optional{write(limit, from::mark)} : std::nullopt});
}

std::vector<std::uint32_t> claim_limits(const subscription& s) {
  const auto batch = s.rows_a_session();
  // A session that holds its rows takes no more than one call of the handler.
  const auto most = s.keeps_session() ? batch
                                      : std::max(s.settings.prefetch, batch);
  std::vector<std::uint32_t> limits;
  for (const std::uint32_t n : {1, 2, 5, 10, 20, 50, 100, 200, 500, 1000})
    if (n <= most)
      limits.push_back(n);
  if (!std::binary_search(limits.begin(), limits.end(), batch))
    limits.insert(std::lower_bound(limits.begin(), limits.end(), batch), batch);
  return limits;
}

std::vector<fragment> due_order(const table& t) {
  return {named(t.find(column_role::priority)),
          named(t.find(column_role::retry_after)), named(&t.id())};
}

fragment by_clock(const table& t, placeholder::meaning host, fragment server) {
  return t.clock() == clock_kind::host ? bound(host) : std::move(server);
}

fragment has_come(const table& t, const fragment& now, from begin) {
  const auto* due = t.find(column_role::retry_after);
  const auto come = expression(due, "$ <= ?", now);
  if (begin == from::start)
    return come;
  return [due, come](writer& w) {
    w.name(*due).text(" >= ").bind(placeholder::meaning::low_water_mark);
    w.text(" AND ").put(come);
  };
}

fragment is_due(const table& t, const fragment& now, from begin) {
  return expression(t.find(column_role::retry_after),
                    begin == from::mark ? "($ IS NULL OR (?))"
                                        : "($ IS NULL OR ?)",
                    has_come(t, now, begin));
}

fragment next_attempt(const table& t, fragment has_room) {
  return expression(
    t.find(column_role::attempt),
    t.attempts_from() == 0
      ? "CASE WHEN $ IS NULL THEN 1 WHEN ? THEN $ + 1 ELSE $ END"
      : "CASE WHEN $ IS NULL THEN 2 WHEN ? THEN $ + 1 ELSE $ END",
    std::move(has_room));
}

std::vector<fragment> claimable(const table& t, fragment is_due) {
  return {has_id(t), of_group(t), std::move(is_due),
          as_filter(not_processed(t))};
}

} // namespace inbox::sql
