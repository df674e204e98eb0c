#include "inbox/decisions/lock_book.hpp"

#include <algorithm>
#include <utility>

namespace inbox {

template <class F>
void lock_book::each_key(const delivery& d, F f) const {
  f(key{key::kind::id, d.id()});
  if (const auto& name = d.lock_key())
    f(key{key::kind::lock, value_view::text(*name)});
  if (d.of().description.is_fifo() && !d.group().is_null())
    f(key{key::kind::group, d.group()});
}

bool lock_book::join(const shared_delivery& d) {
  if (!has_line(*d))
    return true;
  if (held_.contains(key{key::kind::id, d->id()})) {
    aside_.push_back(d);
    return true;
  }
  auto at = lines_.find(d->partition_key());
  if (at == lines_.end())
    at = lines_.emplace(value::copy_of(d->partition_key()), line{}).first;
  at->second.push_back(d->number());
  return at->second.size() == 1;
}

void lock_book::leave_line(const delivery& d) {
  std::erase_if(
    aside_, [&d](const auto& other) { return other->number() == d.number(); });
  const auto at = has_line(d) ? lines_.find(d.partition_key()) : lines_.end();
  if (at == lines_.end())
    return;
  std::erase(at->second, d.number());
  if (at->second.empty())
    lines_.erase(at);
}

std::span<const delivery_number> lock_book::line_of(const delivery& d) const {
  const auto at = has_line(d) ? lines_.find(d.partition_key()) : lines_.end();
  return at == lines_.end() ? std::span<const delivery_number>{} : at->second;
}

delivery_number lock_book::first_in_line(const delivery& d) const {
  const auto all = line_of(d);
  return all.empty() ? 0 : all.front();
}

bool lock_book::is_free(const delivery& d, delivery_number first) const {
  const auto next = first_in_line(d);
  bool all = next == 0 || (next >= first && next <= d.number());
  each_key(d, [&](const key& k) { all = all && !held_.contains(k); });
  return all;
}

delivery_number lock_book::holder_of(const delivery& d) const {
  const auto at = held_.find(key{key::kind::id, d.id()});
  return at == held_.end() ? 0 : at->second->number();
}

void lock_book::lock(shared_delivery d) {
  each_key(*d, [&](const key& k) { held_.emplace(k, d); });
}

void lock_book::put_back(const delivery& d) {
  each_key(d, [&](const key& k) {
    if (const auto at = held_.find(k);
        at != held_.end() && at->second->number() == d.number())
      held_.erase(at);
  });
}

void lock_book::unlock(const delivery& d) {
  put_back(d);
  leave_line(d);
  for (const auto& other : std::exchange(aside_, {}))
    join(other);
}

void lock_book::unlock_at(const delivery& d, instant until) {
  leave_line(d);
  const auto at = held_.find(key{key::kind::id, d.id()});
  if (at != held_.end() && at->second->number() == d.number())
    waits_.emplace(until, at->second);
}

bool lock_book::on_time(instant now) {
  const auto end = waits_.upper_bound(now);
  const bool any = end != waits_.begin();
  if (any)
    last_freed_ = std::max(last_freed_, now);
  for (auto at = waits_.begin(); at != end; at = waits_.erase(at))
    unlock(*at->second);
  return any;
}

std::optional<instant> lock_book::next_due() const noexcept {
  return waits_.empty() ? std::nullopt : std::optional{waits_.begin()->first};
}

} // namespace inbox
