#include "inbox/claims/key_ring.hpp"

#include <algorithm>

namespace inbox::claims {

namespace {

constexpr std::uint32_t deepest_preview = 128;
constexpr std::uint32_t fewest_previewed_keys = 8;

auto jobs_by_key(std::span<const key_jobs> keys) {
  std::unordered_map<std::optional<std::string>, std::span<const turn_position>>
    jobs{keys.size()};
  for (const auto& found : keys)
    jobs.emplace(name_of_key(found.key), found.jobs);
  return jobs;
}

} // namespace

bool key_ring::is_limited(const value& key) const {
  const auto known = keys_.find(name_of_key(key));
  return known != keys_.end() && known->second.room;
}

bool key_ring::has_turns() const noexcept {
  return !order_.empty()
         && (!first_dropped_ || order_.begin()->first <= *first_dropped_);
}

void key_ring::clear() noexcept {
  keys_.clear();
  order_.clear();
  limited_ = 0;
  first_dropped_.reset();
}

bool key_ring::on_found(const value& key, turn_position first) {
  const auto [known, is_new] = keys_.try_emplace(name_of_key(key));
  if (!is_new) {
    move_to(known->second, first);
    return false;
  }
  enter(known->second = {.key = key, .from = first});
  if (is_fair_ || order_.size() <= most_keys)
    return true;
  auto& last = *order_.rbegin()->second;
  first_dropped_ = std::min(first_dropped_.value_or(last.from), last.from);
  remove(last);
  return false;
}

void key_ring::on_refused(const refused_job& job) {
  auto& key = keys_
                .try_emplace(name_of_key(job.key),
                             entry{.key = job.key, .from = job.position})
                .first->second;
  limited_ += key.room ? 0 : 1;
  key.room = 0;
  key.awaits_room = true;
  leave(key);
  move_to(key, std::min(key.from, job.position));
}

void key_ring::on_room(const key_room& room) {
  const auto known = keys_.find(room.key);
  if (known == keys_.end() || !std::exchange(known->second.awaits_room, false))
    return;
  known->second.room = room.jobs;
  enter(known->second);
}

std::uint32_t key_ring::take_room(entry& key, std::uint32_t wanted) const {
  const auto jobs = is_serial(key)
                      ? 1
                      : std::min(wanted, key.room.value_or(wanted));
  if (key.room)
    *key.room -= jobs;
  return jobs;
}

std::vector<key_turn> key_ring::next_turns(std::uint32_t jobs) {
  if (is_fair_ || (order_.size() == 1 && !first_dropped_))
    return share_evenly(jobs);
  return merge(jobs);
}

std::vector<key_turn> key_ring::share_evenly(std::uint32_t jobs) {
  std::vector<key_turn> turns;
  for (auto left = static_cast<std::uint32_t>(order_.size());
       left > 0 && jobs > 0; --left) {
    auto& key = *order_.begin()->second;
    const auto share = take_room(key, (jobs + left - 1) / left);
    turns.push_back({.key = key.key, .jobs = share, .from = key.from});
    jobs -= share;
    key.ahead.clear();
    enter(key);
  }
  return turns;
}

std::vector<key_turn> key_ring::merge(std::uint32_t jobs) {
  std::vector<key_turn> turns;
  std::unordered_map<const entry*, std::size_t> places;
  for (; jobs > 0 && has_turns() && is_previewed(*order_.begin()->second);
       --jobs) {
    auto& key = *order_.begin()->second;
    const auto [place, is_new] = places.try_emplace(&key, turns.size());
    if (is_new)
      turns.push_back({.key = key.key, .jobs = 0, .from = key.from});
    turns[place->second].jobs += take_room(key, 1);
    turns[place->second].last_priority = key.ahead.back().priority;
    key.ahead.pop_back();
    if (key.ahead.empty() && !key.has_more) {
      remove(key);
      continue;
    }
    if (key.ahead.empty())
      key.depth = std::min(2 * key.depth, deepest_preview);
    else
      key.from = key.ahead.back();
    is_serial(key) ? leave(key) : enter(key); // until its claim has returned
  }
  return turns;
}

std::vector<std::string> key_ring::on_claimed(std::span<const key_turn> turns,
                                              std::span<const key_jobs> taken) {
  auto by_key = jobs_by_key(taken);
  const bool makes_space = is_fair_ && is_full(); // for the scan's next keys
  std::vector<std::string> without_room;
  for (const auto& turn : turns) {
    auto* key = find(turn.key);
    if (!key || key->awaits_room)
      continue;
    const auto name = name_of_key(turn.key);
    const auto jobs = by_key[name];
    // The claim has not seen an earlier job that was found meanwhile.
    if (key->from >= turn.from) {
      if (makes_space || jobs.size() < turn.jobs) {
        remove(*key);
        continue;
      }
      // Jobs of a later priority than was meant may be released.
      const bool overshot = jobs.back().priority
                            > turn.last_priority.value_or(INT64_MAX);
      move_to(*key, std::max(key->from, overshot ? jobs.front() : jobs.back()));
    }
    key->awaits_room = key->room == 0U;
    if (key->awaits_room)
      without_room.push_back(name.value_or(""));
    else if (!key->place)
      enter(*key);
  }
  return without_room;
}

std::vector<key_turn> key_ring::next_preview(std::uint32_t jobs) {
  std::vector<key_turn> turns;
  auto left = std::max(jobs, fewest_previewed_keys);
  for (auto at = order_.begin(); at != order_.end() && left > 0; ++at, --left) {
    auto& key = *at->second;
    // Its last preview has grown old before it was used up.
    if (!is_previewed(key) && key.ahead.size() > key.depth / 2)
      key.depth = std::max(key.depth / 2, 2U);
    if (!is_previewed(key)
        || (key.has_more && key.ahead.size() <= key.depth / 2))
      turns.push_back({.key = key.key, .jobs = key.depth, .from = key.from});
  }
  return turns;
}

void key_ring::on_preview(std::span<const key_turn> turns,
                          std::span<const key_jobs> found) {
  auto by_key = jobs_by_key(found);
  for (const auto& turn : turns) {
    auto* key = find(turn.key);
    if (!key || key->awaits_room || key->from < turn.from)
      continue;
    const auto jobs = by_key[name_of_key(turn.key)];
    if (jobs.empty()) {
      remove(*key);
      continue;
    }
    move_to(*key, jobs.front());
    key->ahead.assign(jobs.rbegin(), jobs.rend());
    key->has_more = jobs.size() >= turn.jobs;
    key->preview = preview_;
  }
}

key_ring::entry* key_ring::find(const value& key) {
  const auto known = keys_.find(name_of_key(key));
  return known == keys_.end() ? nullptr : &known->second;
}

void key_ring::move_to(entry& key, turn_position from) {
  if (std::exchange(key.from, from) == from)
    return;
  key.ahead.clear();
  if (!is_fair_ && key.place)
    enter(key);
}

/// Fair keys all rank the same, so each goes last.
void key_ring::enter(entry& key) {
  leave(key);
  if (key.room != 0U)
    key.place = order_.emplace_hint(
      order_.end(), is_fair_ ? turn_position{} : key.from, &key);
}

void key_ring::leave(entry& key) {
  if (const auto place = std::exchange(key.place, {}))
    order_.erase(*place);
}

void key_ring::remove(entry& key) {
  leave(key);
  limited_ -= key.room ? 1 : 0;
  keys_.erase(name_of_key(key.key));
}

} // namespace inbox::claims
