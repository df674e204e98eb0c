#include "inbox/claims/permit_book.hpp"

#include <algorithm>

namespace inbox::claims {

namespace {

constexpr duration review_interval = 20ms;
/// Keys that other processes hold share five tries a second.
constexpr duration probe_interval = 200ms;
/// A job keeps a worker free for so long while it waits for the database.
constexpr duration longest_reservation = 1s;
constexpr std::size_t most_counted_keys = 1000;
/// A key that is forgotten early costs its next count a second statement.
constexpr std::size_t most_remembered_keys = 50'000;

key_limit tightest_limit(const limit_rules& rules) {
  if (!rules.rate)
    return at_once(rules.most_at_once.value_or(1));
  return {
    .setting = {}, .permits = rules.rate->permits, .kept = rules.rate->kept};
}

} // namespace

permit_book::permit_book(const limit_rules& rules)
  : rules_{rules}, postponed_{tightest_limit(rules)} {}

permit_book::key_entry& permit_book::entry_of(const std::string& key) {
  if (const auto known = keys_.find(key); known != keys_.end())
    return known->second;
  return keys_.emplace(key, key_entry{.permits = {rules_, news_.dropped}})
    .first->second;
}

void permit_book::on_request(const permit_request& request, instant now) {
  passes_over_ = request.passes_over_keys;
  for (const auto& key : request.keys) {
    entry_of(key).permits.on_claimed(now);
    watch(key, now);
  }
}

void permit_book::watch(const std::string& key, instant now) {
  auto& entry = entry_of(key);
  watched_ += std::exchange(entry.is_watched, true) ? 0 : 1;
  review(key, entry, now);
}

void permit_book::on_waiting(const std::string& key) {
  entry_of(key).permits.on_waiting();
  if (rules_.rate && arrived_.size() < most_counted_keys)
    arrived_.push_back(key);
}

in_work::admission permit_book::admit(const std::string& key,
                                      std::optional<job_permit>& permit,
                                      instant now) {
  using enum in_work::admission;
  auto& entry = entry_of(key);
  permit = entry.permits.start(now);
  if (permit)
    return granted;
  ask(key, entry.permits, now);
  review(key, entry, now);
  if (const auto asked = entry.permits.asked())
    return now - *asked < longest_reservation ? soon : later;
  return entry.permits.may_wait(now) ? later : refused;
}

void permit_book::on_started(const std::string& key, job_permit& permit,
                             instant now) {
  auto& permits = entry_of(key).permits;
  permits.on_started(permit, now);
  if (permits.has_late_starts())
    ask(key, permits, now);
}

void permit_book::on_end(const std::string& key,
                         std::optional<job_permit> permit, instant now) {
  if (permit)
    postponed_.on_run(key, std::chrono::ceil<duration>(now - permit->taken));
  auto& entry = entry_of(key);
  entry.permits.on_end(permit, now);
  review(key, entry, now);
}

std::optional<duration> permit_book::put_off(const std::string& key,
                                             instant now) {
  auto& entry = entry_of(key);
  if (passes_over_ && (entry.is_watched || watched_ < most_watched_keys)) {
    entry.permits.expect(0);
    watch(key, now);
    return std::nullopt;
  }
  review(key, entry, now);
  return postponed_.wait_of(key, now, entry.permits.next_chance(now));
}

void permit_book::ask(const std::string& key, key_permits& permits,
                      instant now) {
  const auto need = permits.next_need(now);
  if (need == key_permits::need::nothing)
    return;
  permits.begin_asking(now);
  if (need == key_permits::need::lock)
    return news_.lock_keys.push_back(key);
  uncounted_.push_back(key);
  news_.wants_count |= !std::exchange(is_counting_, true);
}

void permit_book::on_lock(const std::string& key,
                          std::optional<job_permit> permit, instant now) {
  auto& entry = entry_of(key);
  // If another process has ended, its other keys are free as well.
  if (permit && entry.permits.was_refused())
    next_probe_ = now;
  entry.permits.on_lock(permit, now);
  news_.may_start |= entry.permits.has_waiting_jobs();
  review(key, entry, now);
  probe_next(now);
}

std::vector<permit_book::key_count> permit_book::begin_count(instant now) {
  for (const auto& key : std::exchange(arrived_, {}))
    if (const auto known = keys_.find(key);
        known != keys_.end()
        && known->second.permits.next_need(now) == key_permits::need::count)
      ask(key, known->second.permits, now);
  count_begun_ = now;
  std::vector<key_count> counts;
  while (!uncounted_.empty() && counts.size() < most_counted_keys) {
    const auto& key = uncounted_.front();
    counts.push_back(
      {.key = key,
       .state = entry_of(key).permits.propose_count(now, lateness_)});
    uncounted_.pop_front();
  }
  return counts;
}

void permit_book::on_count(std::vector<key_count> counts, bool has_failed,
                           instant now) {
  const auto deadline = count_begun_ + rate_rule::start_within + lateness_;
  const auto took = now - count_begun_;
  const auto usual = std::min(took, std::exchange(count_time_, took));
  lateness_ = std::max<duration>(
    std::chrono::ceil<duration>(usual * 3 / 2) - rate_rule::start_within, 0s);
  for (auto& [key, state, is_stored, has_key_failed] : counts) {
    auto& entry = entry_of(key);
    if (has_failed || has_key_failed)
      entry.permits.on_count_failed(now);
    else
      entry.permits.on_count(std::move(state),
                             is_stored ? std::optional{deadline} : std::nullopt,
                             now);
    if (!is_stored
        && (entry.permits.has_waiting_jobs()
            || entry.permits.has_late_starts()))
      ask(key, entry.permits, now);
    review(key, entry, now);
  }
  news_.may_start = true;
  news_.wants_count = is_counting_ = !uncounted_.empty();
}

void permit_book::offer_room(const std::string& key, key_entry& entry,
                             instant now) {
  auto& permits = entry.permits;
  if (const auto jobs = permits.room(now); jobs > 0) {
    permits.expect(jobs);
    entry.is_watched = false;
    --watched_;
    return news_.rooms.push_back({.key = key, .jobs = jobs});
  }
  if (!permits.asks_first(now))
    return;
  if (!permits.was_refused()
      || permits.next_need(now) != key_permits::need::lock)
    ask(key, permits, now);
  else if (!std::exchange(entry.is_probed, true))
    probes_.push_back(key);
}

/// Reports the key's room, and decides when time can next change something.
void permit_book::review(const std::string& key, key_entry& entry,
                         instant now) {
  if (entry.is_watched)
    offer_room(key, entry, now);
  instant next = now + review_interval;
  if (entry.is_watched) {
    const auto chance = entry.permits.next_chance(now);
    if (chance > now)
      next = entry.permits.is_in_use(now) ? std::min(next, chance) : chance;
    else if (entry.is_probed && !entry.permits.is_in_use(now))
      return;
  } else if (!entry.permits.is_in_use(now)
             && keys_.size() <= most_remembered_keys) {
    next = std::max(next, entry.permits.idle_at());
  }
  if (entry.review && (*entry.review)->first <= next)
    return;
  if (entry.review)
    reviews_.erase(*entry.review);
  entry.review = reviews_.emplace(next, key);
}

void permit_book::probe_next(instant now) {
  while (now >= next_probe_ && !probes_.empty()) {
    const auto key = std::move(probes_.front());
    probes_.pop_front();
    auto& entry = entry_of(key);
    entry.is_probed = false;
    if (entry.is_watched)
      ask(key, entry.permits, now);
    if (entry.permits.asked())
      next_probe_ = now + probe_interval;
    review(key, entry, now);
  }
}

void permit_book::on_time(instant now) {
  while (!reviews_.empty() && reviews_.begin()->first <= now) {
    const auto key = std::move(reviews_.extract(reviews_.begin()).mapped());
    auto& entry = entry_of(key);
    entry.review.reset();
    entry.permits.on_time(now);
    news_.may_start |= entry.permits.has_waiting_jobs();
    if (entry.is_watched || entry.permits.is_in_use(now)
        || (now < entry.permits.idle_at()
            && keys_.size() <= most_remembered_keys))
      review(key, entry, now);
    else
      keys_.erase(key);
  }
  probe_next(now);
}

} // namespace inbox::claims
