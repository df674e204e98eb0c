#include "inbox/memory/mailbox.hpp"

namespace inbox::memory {

namespace {

table describe() {
  using enum column_role;
  table_spec spec;
  spec.name = "messages";
  spec.columns = {{"id", id, true, column_type::integer},
                  {"name", group, false, column_type::text},
                  {"due", retry_after, false, column_type::time},
                  {"attempt", attempt, false, column_type::integer},
                  {"locked_until", locked_until, false, column_type::time},
                  {"headers", headers, false, column_type::json},
                  {"payload", payload, false, column_type::bytes}};
  return *table::make(std::move(spec));
}

std::vector<std::string> column_names() {
  std::vector<std::string> names;
  for (const auto& c : messages().columns())
    names.push_back(c.name);
  return names;
}

} // namespace

const table& messages() {
  static const table described = describe();
  return described;
}

void mailbox::add(std::int64_t id, std::shared_ptr<const outgoing> what,
                  std::shared_ptr<const std::string> headers, time_point now) {
  all_.emplace(id, message{std::move(what), std::move(headers), 1, {}, now});
  order_.emplace(now, id);
}

void mailbox::free_at(place at, time_point when) {
  order_.erase({at->second.free_from, at->first});
  at->second.free_from = when;
  order_.emplace(when, at->first);
}

mailbox::place mailbox::find(const value& id,
                             const std::optional<token>& held) {
  const auto number = id.view().as_integer();
  const auto at = number ? all_.find(*number) : all_.end();
  return at != all_.end() && at->second.held == held ? at : all_.end();
}

trip_result mailbox::run(const trip& request, time_point now,
                         std::vector<outgoing>& returned) {
  const auto& of = request.statements->of();
  trip_result result;
  for (const auto& end : request.settlements)
    result.settlements.push_back(settle(end, of, now, returned));
  for (const auto& row : request.extensions)
    result.extensions.push_back(extend(row, of, now));
  for (const auto& end : request.read_backs)
    result.read_backs.push_back(
      {end.delivery, find(end.id, end.held) == all_.end()
                       ? settled::how::done
                       : settled::how::held});
  if (request.claim)
    result.claim = claim(*request.claim, of, now);
  return result;
}

/// The rows have the values from before the claim, as those of any claim do.
claimed_rows mailbox::claim(const claim_order& order, const subscription& of,
                            time_point now) {
  static const auto names = column_names();
  const auto until = lease_end(now, of.lease());
  row_set::builder rows{names};
  for (std::uint32_t n = 0; n < order.limit; ++n) {
    if (order_.empty() || order_.begin()->first > now)
      break;
    const auto at = all_.find(order_.begin()->second);
    auto& m = at->second;
    rows.add(value_view::of(at->first));
    rows.add(value_view::text(m.what->name));
    rows.add(value_view::of(m.free_from));
    rows.add(value_view::of(m.attempt));
    rows.add(value_view{});
    rows.add(value_view::json(*m.headers));
    rows.add(value_view::bytes(m.what->payload));
    m.held = token{until, ++m.attempt};
    free_at(at, until);
  }
  return {order.number, order.limit, std::move(rows).finish(), now, until};
}

settled mailbox::settle(const settlement& end, const subscription& of,
                        time_point now, std::vector<outgoing>& returned) {
  const auto at = find(end.id, end.held);
  if (at == all_.end())
    return {end.delivery, settled::how::lost};
  auto& m = at->second;
  m.held.reset();
  switch (end.what) {
    case event::retry: free_at(at, now); break;
    case event::retry_after: free_at(at, after_delay(now, end.delay)); break;
    case event::snooze:
    case event::release:
      --m.attempt;
      free_at(at, after_delay(now, end.delay));
      break;
    default:
      if (end.what == event::dead_letter)
        returned.push_back(
          {*of.dead_letter_group(), m.what->payload, m.what->headers});
      order_.erase({m.free_from, at->first});
      all_.erase(at);
  }
  return {end.delivery, settled::how::done};
}

settled mailbox::extend(const extension& row, const subscription& of,
                        time_point now) {
  const auto at = find(row.id, row.held);
  if (at == all_.end())
    return {row.delivery, settled::how::lost};
  at->second.held->locked_until = lease_end(now, of.lease());
  free_at(at, at->second.held->locked_until);
  return {row.delivery, settled::how::done, {}, at->second.held};
}

} // namespace inbox::memory
