#include "inbox/decisions/in_work.hpp"

#include <algorithm>
#include <utility>

#include "inbox/decisions/claim_restraint.hpp"
#include "inbox/values/short_id.hpp"

namespace inbox {

void in_work::add(shared_delivery d) {
  const auto number = d->number();
  const bool is_next = locks_.join(d);
  held_.emplace(number,
                entry{std::move(d), is_next ? state::waiting : state::behind});
  if (is_next)
    waiting_.push_back(number);
  else
    behind_.insert(number);
}

std::vector<in_work::step> in_work::next(std::uint32_t room, instant now,
                                         std::size_t coming) {
  std::vector<step> steps;
  if (draining_) {
    next_due_ = instant::max();
    release_all_but(0, steps);
    return steps;
  }
  steps.reserve(std::min<std::size_t>(waiting_.size(), room));
  // What stays is moved up, since rows mostly start from the front.
  auto stays = waiting_.begin();
  auto at = waiting_.begin();
  std::optional<delivery_number> held_back; // zero if it goes back too
  for (; at != waiting_.end() && room > 0 && !held_back; ++at) {
    const auto entry = held_.find(*at);
    const auto& job = *entry->second.row;
    const auto admitted = !locks_.is_free(job) ? admission::later
                          : gate_              ? gate_(job)
                                               : admission::granted;
    // What is released counts as held until that is written.
    const auto idle = static_cast<std::size_t>((stays - waiting_.begin())
                                               + (waiting_.end() - at))
                      + behind() + leaving_ + coming;
    if (admitted == admission::later || admitted == admission::soon) {
      *stays++ = *at;
      room -= admitted == admission::soon ? 1 : 0;
    } else if (admitted == admission::refused) {
      leave(entry);
      steps.push_back({step::kind::put_off, *at});
    } else if (const auto places = suspects_.room_for(job, running_, now);
               places < idle) {
      *stays++ = *at;
      const bool may_wait = suspects_.has_next_turn(job)
                            && !must_start_at_once(job);
      held_back = places > 0 || may_wait ? *at : 0;
    } else {
      start(entry, now, steps);
      --room;
    }
  }
  waiting_.erase(stays, at);
  if (held_back)
    release_all_but(*held_back, steps);
  claim_width_ = held_back.value_or(0) != 0
                   ? 0
                   : suspects_.claim_width(running_, now);
  next_due_ = suspects_.next_change(now);
  return steps;
}

std::size_t in_work::claim_room() const noexcept {
  return claim_width_ == suspects::any_width
           ? claim_width_
           : claim_width_
               - std::min(claim_width_, running_ + leaving_ + waiting());
}

void in_work::release_all_but(delivery_number stays, std::vector<step>& steps) {
  const auto release = [&](delivery_number number) {
    if (number == stays)
      return false;
    leave(held_.find(number));
    steps.push_back({step::kind::release, number});
    return true;
  };
  std::erase_if(waiting_, release);
  std::erase_if(behind_, release);
}

std::vector<delivery_number> in_work::release_newest(std::size_t count) {
  std::vector<delivery_number> newest;
  for (count = std::min(count, waiting()); newest.size() < count;) {
    const bool is_behind = !behind_.empty()
                           && (waiting_.empty()
                               || *behind_.rbegin() > waiting_.back());
    newest.push_back(is_behind ? *behind_.rbegin() : waiting_.back());
    if (is_behind)
      behind_.erase(newest.back());
    else
      waiting_.pop_back();
    leave(held_.find(newest.back()));
  }
  return newest;
}

std::vector<delivery_number> in_work::release_behind(const delivery& d) {
  std::vector<delivery_number> later;
  for (const auto number : locks_.line_of(d))
    if (number > d.number() && behind_.erase(number) > 0)
      later.push_back(number);
  for (const auto number : later)
    leave(held_.find(number));
  return later;
}

bool in_work::has_behind(const delivery& d) const {
  const auto line = locks_.line_of(d);
  return !line.empty() && behind_.contains(line.back());
}

std::size_t in_work::count_unsafe(std::size_t free_workers) const {
  for (auto at = waiting_.begin(); at != waiting_.end(); ++at) {
    const auto& job = *held_.at(*at).row;
    // An expired job needs no worker, and a blocked one does not wait for one.
    if (const auto expiry = expiry_of(job).value_or(std::nullopt);
        (expiry && *expiry < job.claimed_at()) || !locks_.is_free(job))
      continue;
    if (free_workers > 0)
      --free_workers;
    else if (must_start_at_once(job))
      return static_cast<std::size_t>(
        (waiting_.end() - at)
        + std::distance(behind_.upper_bound(*at), behind_.end()));
  }
  return 0;
}

shared_delivery in_work::take_out(std::string_view id) {
  for (auto at = held_.begin(); at != held_.end(); ++at) {
    const auto& [number, e] = *at;
    if (!is_waiting(number) || short_id(e.row->id()) != id)
      continue;
    std::erase(waiting_, number);
    behind_.erase(number);
    leave(at);
    return e.row;
  }
  return nullptr;
}

void in_work::start(held_rows::iterator at, instant now,
                    std::vector<step>& steps) {
  auto& [number, e] = *at;
  suspects_.on_start(*e.row, running_, now);
  e.is = state::running;
  ++running_;
  locks_.lock(e.row);
  steps.push_back({step::kind::start, number});
}

void in_work::leave(held_rows::iterator at) {
  auto& e = at->second;
  e.is = state::leaving;
  ++leaving_;
  if (locks_.is_free(*e.row))
    locks_.lock(e.row);
}

void in_work::put_back(delivery_number number) {
  const auto at = held_.find(number);
  if (at == held_.end() || at->second.is != state::running)
    return;
  at->second.is = state::waiting;
  --running_;
  suspects_.on_end(number);
  locks_.put_back(*at->second.row);
  wait_in_place(number);
}

void in_work::wait_in_place(delivery_number number) {
  waiting_.insert(std::lower_bound(waiting_.begin(), waiting_.end(), number),
                  number);
}

void in_work::follow(const delivery& d) {
  const auto next = locks_.first_in_line(d);
  if (next == 0 || behind_.erase(next) == 0)
    return;
  held_.find(next)->second.is = state::waiting;
  wait_in_place(next);
}

void in_work::finish(delivery_number number, ending how,
                     std::optional<instant> not_before) {
  const auto at = held_.find(number);
  if (at == held_.end())
    return;
  const auto& [row, is] = at->second;
  if (is == state::waiting)
    std::erase(waiting_, number);
  else if (is == state::behind)
    behind_.erase(number);
  else if (is <= state::leaving)
    --(is == state::running ? running_ : leaving_);
  if (not_before)
    locks_.unlock_at(*row, *not_before);
  else
    locks_.unlock(*row);
  follow(*row);
  suspects_.on_end(number);
  if (how != ending::gone && row->attempt())
    suspects_.on_outcome(*row,
                         *row->attempt() + (how == ending::retried ? 1 : 0));
  held_.erase(at);
}

void in_work::set_aside(delivery_number number, bool may_cancel) {
  const auto at = held_.find(number);
  if (at == held_.end() || at->second.is <= state::waiting)
    return;
  auto& is = at->second.is;
  if (is <= state::leaving)
    --(is == state::running ? running_ : leaving_);
  is = may_cancel ? state::rejected : state::delayed;
  suspects_.on_end(number);
}

bool in_work::is_set_aside(delivery_number number) const noexcept {
  const auto at = held_.find(number);
  return at != held_.end() && at->second.is >= state::delayed;
}

shared_delivery in_work::take_rejected(std::string_view id) {
  for (auto& [number, e] : held_)
    if (e.is == state::rejected && short_id(e.row->id()) == id) {
      e.is = state::delayed;
      return e.row;
    }
  return nullptr;
}

bool in_work::is_waiting(delivery_number number) const noexcept {
  const auto at = held_.find(number);
  return at != held_.end() && at->second.is <= state::waiting;
}

shared_delivery in_work::find(delivery_number number) const noexcept {
  const auto at = held_.find(number);
  return at == held_.end() ? nullptr : at->second.row;
}

std::size_t in_work::blocked() const {
  return static_cast<std::size_t>(std::count_if(
    waiting_.begin(), waiting_.end(),
    [this](auto number) { return !locks_.is_free(*held_.at(number).row); }));
}

} // namespace inbox
