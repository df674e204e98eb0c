#include "inbox/claims/turn_plan.hpp"

#include <algorithm>

namespace inbox::claims {

namespace {

constexpr std::uint32_t whole_round = UINT32_MAX;
/// After that, claims go on with the keys that the round has found so far.
constexpr duration longest_awaited_round = 2s;
/// With more, postponing the limited jobs is cheaper than the rounds.
constexpr std::size_t most_merged_keys = 5 * key_ring::most_keys;
/// Fair claims wait for so many steps, so that a backlog gets no head start.
constexpr std::uint32_t first_fair_steps = 4;
/// Other processes take previewed jobs too.
constexpr duration preview_lifetime = 50ms;
constexpr std::uint32_t most_empty_claims = 4;
constexpr duration fallback_time = 1min;

} // namespace

bool turn_plan::plan(claim_order& order, instant now) {
  end_if_done(now);
  if (!is_active_)
    return true;
  has_idle_workers_ = !ring_.has_turns();
  if (!scans_.is_in_round() && ring_.needs_dropped_keys())
    scans_.restart();
  else if (scans_.on_order(has_idle_workers_, now) && !ring_.is_full())
    awaited_steps_ = std::max(awaited_steps_, 1U);
  if (awaited_steps_ > 0 || !previewing_.empty() || has_idle_workers_)
    return false;
  if (has_used_preview_ && now - previewed_ >= preview_lifetime)
    ring_.forget_previews();
  auto turns = ring_.next_turns(order.limit);
  preview_for_ = turns.empty() ? order.limit : 0;
  if (turns.empty())
    return false;
  has_used_preview_ = true;
  ++claims_;
  limit_positions(turns);
  order.turns = std::make_shared<const std::vector<key_turn>>(std::move(turns));
  return true;
}

/// A ring that still has turns is used up to its next round, so that a key that
/// meets its limit again and again does not start a round each time.
void turn_plan::end_if_done(instant now) {
  if (!is_active_ || ring_.limited_keys() > 0)
    return;
  if (settings_.is_fair
        ? ring_.size() > 0
        : scans_.is_running()
            || (ring_.has_turns() && scans_.pause_end(false) > now))
    return;
  is_active_ = false;
  awaited_steps_ = 0;
  ring_.clear();
}

/// A due time such as -infinity cannot be bound again.
void turn_plan::limit_positions(std::vector<key_turn>& turns) const {
  for (auto& turn : turns)
    if (!settings_.resumes_turns
        || (turn.from && turn.from->due < time_point{}))
      turn.from.reset();
}

step turn_plan::next(instant now) {
  const bool passes_over = now >= postpones_until_;
  if (std::exchange(passes_over_, passes_over) != passes_over
      || !without_room_.empty())
    return permit_request{.keys = std::exchange(without_room_, {}),
                          .passes_over_keys = passes_over};
  if (!is_active_)
    return wait{};
  // A preview would see the jobs of a claim that is under way.
  if (preview_for_ > 0 && claims_ == 0 && previewing_.empty()) {
    previewing_ = ring_.next_preview(std::exchange(preview_for_, 0));
    limit_positions(previewing_);
    if (!previewing_.empty())
      return turn_preview{previewing_};
  }
  if (awaited_steps_ == 0 && settings_.is_fair && ring_.is_full())
    return wait{};
  if (const auto due = scans_.next_step(has_idle_workers_); due > now)
    return wait{due};
  if (!scans_.is_in_round()) {
    // The ring's order is not whole until the dropped keys are back.
    if (ring_.needs_dropped_keys())
      awaited_steps_ = whole_round;
    empty_claims_ = 0;
    ring_.on_round();
  }
  return scans_.begin(now);
}

void turn_plan::on_claimed(const claim_order& order, const claim_report& taken,
                           instant now) {
  if (taken.jobs > 0)
    scans_.on_jobs_claimed();
  if (order.turns) {
    --claims_;
    empty_claims_ = taken.jobs > 0 ? 0 : empty_claims_ + 1;
    if (turns_go_wrong(*order.turns, taken))
      return stop_passing_over(now);
    std::ranges::move(ring_.on_claimed(*order.turns, taken.keys),
                      std::back_inserter(without_room_));
    return;
  }
  if (!settings_.is_fair || !taken.is_full || now < plain_until_)
    return;
  for (const auto& [key, jobs] : taken.keys)
    if (!ring_.is_limited(key))
      ring_.on_found(key, jobs.back());
  has_idle_workers_ = false;
  if (!std::exchange(is_active_, true) && scans_.pause_end(false) <= now) {
    scans_.want_round();
    awaited_steps_ = first_fair_steps;
  }
}

/// A scan cannot tell that an ordered key is blocked. And a turn brings another
/// key's jobs if the table's collation takes the two for one.
bool turn_plan::turns_go_wrong(std::span<const key_turn> turns,
                               const claim_report& taken) const {
  if (ring_.limited_keys() == 0)
    return false;
  if (settings_.is_ordered && empty_claims_ > most_empty_claims)
    return true;
  return std::ranges::any_of(taken.keys, [&](const key_jobs& jobs) {
    return ring_.is_limited(jobs.key)
           && std::ranges::none_of(turns, [&](const key_turn& turn) {
                return name_of_key(turn.key) == name_of_key(jobs.key);
              });
  });
}

void turn_plan::stop_passing_over(instant now) {
  postpones_until_ = now + fallback_time;
  ring_.clear();
  end_if_done(now);
}

/// Its keys leave the ring, and the next round finds them again.
void turn_plan::on_failed(const claim_order& order) {
  if (!order.turns)
    return;
  --claims_;
  std::ranges::move(ring_.on_claimed(*order.turns, {}),
                    std::back_inserter(without_room_));
  scans_.want_round();
}

void turn_plan::on_refused(const refused_job& job, instant now) {
  if (now < postpones_until_)
    return;
  ring_.on_refused(job);
  scans_.want_round();
  if (std::exchange(is_active_, true) || settings_.is_fair)
    return;
  scans_.restart();
  awaited_steps_ = whole_round;
}

void turn_plan::on_preview(const expected<std::vector<key_jobs>>& found,
                           instant now) {
  const auto turns = std::exchange(previewing_, {});
  if (!found)
    return;
  ring_.on_preview(turns, *found);
  previewed_ = now;
  has_used_preview_ = false;
}

verdict turn_plan::on_scanned(const answer<keys_found>& scanned, instant now) {
  if (!scanned.found) {
    scans_.on_failure(now);
    awaited_steps_ = 0;
    return {.may_claim = true};
  }
  const auto& found = *scanned.found;
  const bool had_turns = ring_.has_turns();
  std::size_t new_keys = 0;
  if (is_active_)
    for (const auto& [key, jobs] : found.keys)
      new_keys += ring_.on_found(key, jobs.front()) ? 1 : 0;
  scans_.on_step(found, new_keys, scanned.cost, now);
  if (found.unindexed_jobs > key_scan::most_unindexed_jobs
      || found.unindexed_jobs * ring_.size() > key_scan::most_unindexed_reads) {
    plain_until_ = now + fallback_time;
    stop_passing_over(now);
    return {.may_claim = true, .lacks_index = true};
  }
  if (!scans_.is_in_round()) {
    awaited_steps_ = 0;
    return {.may_claim = true, .found_nothing = !ring_.has_turns()};
  }
  // The rest of the round may have earlier jobs.
  if (!settings_.is_fair && !had_turns && new_keys > 0)
    awaited_steps_ = whole_round;
  awaited_steps_ -= std::min(awaited_steps_, 1U);
  if (now - scans_.round_begun() > longest_awaited_round)
    awaited_steps_ = 0;
  if (!settings_.is_fair && scans_.round_keys() > most_merged_keys)
    stop_passing_over(now);
  return {.may_claim = true};
}

} // namespace inbox::claims
