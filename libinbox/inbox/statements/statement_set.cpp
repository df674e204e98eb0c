#include "inbox/statements/statement_set.hpp"

#include <algorithm>

namespace inbox {

std::span<const statement> statement_set::at(event e) const noexcept {
  return by_event_[static_cast<std::size_t>(e)];
}

const sized_claim& statement_set::claim(std::uint32_t wanted) const noexcept {
  const auto above = std::ranges::upper_bound(claims_, wanted, {},
                                              &sized_claim::limit);
  return above == claims_.begin() ? claims_.front() : *std::prev(above);
}

bool statement_set::claims_by(event e) const noexcept {
  return std::ranges::count(after_claim_, e) > 0;
}

void statement_set::put(event e, std::vector<statement> statements) {
  if (auto& there = by_event_[static_cast<std::size_t>(e)]; there.empty())
    there = std::move(statements);
}

void statement_set::put_acquire(std::vector<statement> statements) {
  follow_claim(event::acquire);
  put(event::acquire, std::move(statements));
}

void statement_set::put_custom(event e, std::vector<statement> statements) {
  unguarded_[static_cast<std::size_t>(e)] = settles(e);
  if (e == event::claim || e == event::fetch)
    follow_claim(event::fetch);
  if (e != event::claim)
    return put(e, std::move(statements));
  claims_counted_ = true;
  put_claim({0, std::move(statements.front()), {}});
}

void statement_set::put_call(event e, event_call call) {
  unguarded_[static_cast<std::size_t>(e)] = true;
  calls_[static_cast<std::size_t>(e)] = std::move(call);
  has_calls_ = true;
}

void statement_set::put_query(event e, any_query query) {
  queries_[static_cast<std::size_t>(e)] = std::move(query);
  if (e == event::claim || e == event::fetch)
    follow_claim(event::fetch);
  if (e == event::claim || e == event::extend)
    has_calls_ = true;
}

/// In the order of the events, whoever comes first.
void statement_set::follow_claim(event by) {
  if (!claims_by(by))
    after_claim_.insert(std::ranges::upper_bound(after_claim_, by), by);
}

void statement_set::put_claim(sized_claim claim) {
  const auto where = std::ranges::upper_bound(claims_, claim.limit, {},
                                              &sized_claim::limit);
  claims_.insert(where, std::move(claim));
}

} // namespace inbox
