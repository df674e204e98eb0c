#include "inbox/statements/bindings.hpp"

#include <algorithm>

#include "inbox/statements/claim_start.hpp"

namespace inbox {

namespace {

template <class T>
std::optional<value_view> if_any(const std::optional<T>& given) noexcept {
  return given ? std::optional{value_view::of(*given)} : std::nullopt;
}

/// The first instant after the delay that the column can keep.
time_point due_at(time_point now, duration delay, duration step) noexcept {
  const auto exact = after_delay(now, delay);
  const auto over = exact.time_since_epoch() % step;
  return over == duration::zero() ? exact : exact + step - over;
}

/// The microseconds that a server adds to its own clock. It may cut off almost
/// a step of the sum, which is added here first.
std::int64_t due_in(duration delay, duration step) noexcept {
  const auto exact = std::clamp(delay, duration::zero(), max_delay);
  return (exact + step - duration{1}).count();
}

} // namespace

duration step_of(std::int64_t digits) noexcept {
  duration step{1};
  if (digits >= 0)
    for (; digits < 6; ++digits)
      step *= 10;
  return step;
}

std::optional<value_view> value_of(placeholder::meaning what,
                                   const bindings& with) noexcept {
  using enum placeholder::meaning;
  const auto& dead = with.of.settings.dead_letter;
  const auto step = with.bounds.due_step;
  switch (what) {
    case group: return value_view::text(with.of.group());
    case now: return value_view::of(with.now);
    case limit: return value_view::of(std::int64_t{with.limit});
    case low_water_mark: return if_any(with.since);
    case token: return value_view::of(with.lease_end);
    case held_attempt:
      return with.held ? if_any(with.held->attempt) : std::nullopt;
    case most_attempt: return value_view::of(with.bounds.most_attempt);
    case retry_at: return value_view::of(due_at(with.now, with.delay, step));
    case retry_delay: return value_view::of(due_in(with.delay, step));
    case error:
      return with.error.empty() ? value_view{} : value_view::text(with.error);
    case key: return value_view::text(with.key);
    case held_token:
      if (with.held)
        return value_view::of(with.held->locked_until);
      break;
    case id:
      if (with.ids.size() == 1)
        return with.ids.front();
      break;
    case destination:
      if (dead)
        return value_view::text(*dead);
      break;
    case only_row:
      if (const auto& row = with.of.description.only_row())
        return row->view();
      break;
    case due_horizon:
      return value_view::of(with.due_horizon.value_or(with.now + 48h));
    case skipped:
      return value_view::text(with.skipped ? std::string_view{*with.skipped}
                                           : "");
    case ids:
    case mark:
    case turn:
    case value: break;
  }
  return std::nullopt;
}

std::optional<value_view> value_of(placeholder what,
                                   const bindings& with) noexcept {
  static const claim_start whole_table;
  if (what.what == placeholder::meaning::turn && what.column < with.turn.size())
    return with.turn[what.column].view();
  if (what.what != placeholder::meaning::mark)
    return value_of(what.what, with);
  return (with.start ? *with.start : whole_table).at(what);
}

expected<execution> execute(connection& link, const statement& what,
                            const subscription& queue,
                            std::span<const value> ids, time_point now) {
  const bindings with{.of = queue, .now = now};
  std::vector<value> values;
  auto next = ids.begin();
  for (const auto& p : what.params)
    if (p.what == placeholder::meaning::id && !ids.empty())
      values.push_back(ids.front());
    else if (p.what == placeholder::meaning::ids && next != ids.end())
      values.push_back(*next++);
    else
      values.push_back(
        value::copy_of(value_of(p, with).value_or(value_view{})));
  return link.execute(what.text, values);
}

} // namespace inbox
