// What a claim finds and takes.
#include <algorithm>

#include "server.hpp"

namespace inbox::simulation {

namespace {

/// Rows a claim passes over, though they are free: others look at them.
constexpr std::uint32_t passed_over = 3; // percent

} // namespace

bool server::is_key_kept(const std::string& account) const {
  return std::ranges::any_of(sessions_, [&](const auto& s) {
    return std::ranges::count(s->rows, account, &kept_row::key) > 0;
  });
}

bool server::is_to_be_had(const stored_row& r, const claim_order& order,
                          time_point now) {
  return r.due <= now && (!order.since || r.due >= *order.since)
         && !is_in_work(r, now) && !any_.comes(calm_ ? 0 : passed_over);
}

bool server::is_in_work(const stored_row& r, time_point now) {
  return r.stalled_commits > 0 || r.kept_by
         || (r.locked_until && *r.locked_until > now);
}

std::vector<int> server::due_rows(const claim_order& order, std::uint32_t most,
                                  time_point now) {
  std::vector<std::pair<time_point, int>> sorted;
  for (const auto& [id, r] : rows_)
    sorted.emplace_back(r.due, id);
  std::ranges::sort(sorted);
  if (of_->description().is_fifo() && !sorted.empty()) {
    sorted.resize(1); // its head holds a group, and so does a row in work
    if (std::ranges::any_of(
          rows_, [&](const auto& at) { return is_in_work(at.second, now); }))
      return {};
  }
  const bool is_keyed = of_->description().kind() == form::advisory;
  std::set<std::string> keys;
  std::vector<int> ids;
  for (const auto& [due, id] : sorted) {
    const auto& r = rows_[id];
    if (ids.size() == most)
      break;
    if (!is_to_be_had(r, order, now)
        || (is_keyed
            && (is_key_kept(r.account) || !keys.insert(r.account).second)))
      continue;
    ids.push_back(id);
  }
  return ids;
}

claimed_rows server::take(backend& on, const claim_order& order,
                          time_point now) {
  claimed_rows c{.number = order.number,
                 .asked = of_->claim(order.limit).limit,
                 .rows = {},
                 .claimed_at = now,
                 .locked_until = {}};
  const auto ids = due_rows(order, c.asked, now);
  c.rows = rows_of(ids);
  buffers_.push_back(c.rows);
  const auto kind = of_->description().kind();
  if (kind == form::lease)
    c.locked_until = lease_end(now, of_->of().lease());
  for (std::size_t i = 0; i < ids.size(); ++i) {
    hold(on, ids[i], *c.rows, i, c);
    if (kind == form::advisory)
      c.keys.push_back(name_of(rows_[ids[i]].account));
  }
  return c;
}

void server::hold(backend& on, int id, const row_set& rows, std::size_t at,
                  const claimed_rows& c) {
  auto& r = rows_[id];
  const auto number = judge_.on_take(id, on.process);
  const auto position = *of_->description().position(column_role::id);
  given_[rows.at(at, position).as_text()->data()] = number;
  const auto kind = of_->description().kind();
  r.attempt += kind == form::row_lock ? 0 : 1;
  r.locked_until = c.locked_until;
  if (kind == form::lease)
    return;
  r.kept_by = &on;
  on.rows.push_back(
    {id, kind == form::advisory ? r.account : std::string{}, number});
}

shared_rows server::rows_of(const std::vector<int>& ids) {
  const auto columns = of_->description().columns();
  std::vector<std::string> names;
  for (const auto& c : columns)
    names.push_back(c.name);
  row_set::builder rows{std::move(names)};
  for (const auto id : ids)
    for (const auto& c : columns) {
      const auto& r = rows_[id];
      switch (c.role) {
        case column_role::id:
          rows.add(value{name_of(std::to_string(id))});
          break;
        case column_role::group: rows.add(value{"jobs"}); break;
        case column_role::partition_key: rows.add(value{r.account}); break;
        case column_role::retry_after: rows.add(value{r.due}); break;
        case column_role::attempt: rows.add(value{r.attempt}); break;
        case column_role::payload: rows.add(value{"x"}); break;
        default: rows.add(value{});
      }
    }
  return std::move(rows).finish();
}

/// A key that nobody knows again is one that the lock book has forgotten.
std::string server::name_of(const std::string& key) {
  return plays(mistake::forgotten_key) ? key + "'" + std::to_string(++names_)
                                       : key;
}

} // namespace inbox::simulation
