#include "inbox/claims/key_permits.hpp"

#include <algorithm>
#include <cmath>

namespace inbox::claims {

namespace {

/// How long after it was taken a lock may start a job.
constexpr duration permit_lifetime = 250ms;
/// How long a lock waits for a job that is not expected.
constexpr duration permit_linger = 20ms;
/// A key may have as many jobs waiting as it finishes in about this time.
constexpr duration pace_window = 20ms;
/// After a refusal, claims take jobs only for the locks in hand.
constexpr duration contention_memory = 10s;
constexpr duration first_backoff = 200ms;
constexpr duration longest_backoff = 2s;

} // namespace

double key_permits::pace(instant now) const {
  return recent_ends_
         * std::exp(-std::chrono::duration<double>{now - last_end_}
                    / pace_window);
}

/// One recent end says nothing about the next.
std::uint32_t key_permits::ahead(instant now) const {
  return rules_->claims_ahead && !rules_->rate
           ? static_cast<std::uint32_t>(std::max(pace(now) - 0.5, 0.0))
           : 0;
}

bool key_permits::asks_first(instant now) const noexcept {
  return is_rate_outdated_ || was_refused() || now < contended_until_;
}

std::uint32_t key_permits::room(instant now) const {
  if (is_rate_outdated_ || (!rules_->has_locks() && now < retry_at_))
    return 0;
  auto places = ahead(now)
                + (rules_->has_locks() && asks_first(now)
                     ? static_cast<std::uint32_t>(spare_.size())
                     : most() - running_);
  if (rules_->rate)
    places = std::min(places, rate_.room(*rules_->rate, now));
  const auto filled = waiting_ + (now < expected_until_ ? expected_ : 0);
  return places - std::min(places, filled);
}

void key_permits::expect(std::uint32_t jobs) noexcept {
  expected_ = jobs;
}

void key_permits::on_claimed(instant now) noexcept {
  expected_until_ = now + permit_linger;
}

void key_permits::on_waiting() noexcept {
  ++waiting_;
  expected_ -= std::min(expected_, 1U);
}

std::optional<job_permit> key_permits::start(instant now) {
  drop_older(now - permit_lifetime);
  if (rules_->has_locks() && spare_.empty())
    return std::nullopt;
  if (rules_->rate && !rate_.has_start(now))
    return std::nullopt;
  job_permit permit{.taken = now};
  if (!spare_.empty()) {
    permit = spare_.back();
    spare_.pop_back();
  }
  if (rules_->rate)
    permit.start = rate_.take_start();
  permit.granted = now;
  --waiting_;
  ++running_;
  return permit;
}

void key_permits::on_started(job_permit& permit, instant now) {
  const auto start = std::exchange(permit.start, {});
  if (!start || now - permit.granted < rate_rule::start_within)
    return;
  rate_.give_back(*start);
  ++late_starts_;
}

void key_permits::on_end(std::optional<job_permit> permit, instant now) {
  --(permit ? running_ : waiting_);
  if (!permit)
    return;
  if (const auto unused = std::exchange(permit->start, {}))
    rate_.give_back(*unused);
  recent_ends_ = pace(now) + 1;
  last_end_ = now;
  const bool is_kept = rules_->most_at_once
                       && now - permit->taken < permit_lifetime
                       && (waiting_ > 0 || recent_ends_ > 1.5);
  if (!is_kept && rules_->most_at_once) {
    retry_at_ = {};
    backoff_ = {};
  }
  (is_kept ? spare_ : *dropped_).push_back(*permit);
}

key_permits::need key_permits::next_need(instant now) const {
  if (!asked_ && late_starts_ > 0)
    return need::count;
  if (asked_ || running_ >= most() || next_chance(now) > now)
    return need::nothing;
  if (rules_->has_locks() && spare_.empty() && !is_rate_outdated_)
    return need::lock;
  return rules_->rate && !rate_.has_start(now)
             && (waiting_ > 0 || is_rate_outdated_)
           ? need::count
           : need::nothing;
}

void key_permits::on_lock(std::optional<job_permit> permit, instant now) {
  asked_.reset();
  if (permit) {
    backoff_ = {};
    return spare_.push_back(*permit);
  }
  backoff_ = std::clamp(2 * backoff_, first_backoff, longest_backoff);
  retry_at_ = now + backoff_;
  contended_until_ = now + contention_memory;
}

rate_state key_permits::propose_count(instant now, duration longer) {
  return rate_.propose(rules_->rate.value_or(rate_rule{}),
                       std::min(waiting_, most()) + late_starts_, now, longer);
}

/// A process that finds the rate used up lets the other one go first, so that
/// the two do not both claim a job for each permit.
void key_permits::on_count(rate_state state, std::optional<instant> deadline,
                           instant now) {
  asked_.reset();
  is_rate_outdated_ = false;
  if (deadline) {
    rate_.on_stored(std::move(state), *deadline);
    for (; late_starts_ > 0; --late_starts_)
      if (rate_.has_start({}))
        rate_.take_start();
    return;
  }
  rate_.on_outdated(std::move(state));
  is_rate_outdated_ = next_chance(now) > now;
  if (is_rate_outdated_)
    retry_at_ = next_chance(now) + (first_backoff / 2);
}

void key_permits::on_count_failed(instant now) noexcept {
  asked_.reset();
  rate_.on_unknown();
  late_starts_ = 0;
  is_rate_outdated_ = true;
  retry_at_ = now + 1s;
}

void key_permits::on_time(instant now) {
  const bool is_busy = waiting_ + expected_ > 0 || asked_ || pace(now) >= 1;
  drop_older(now - (is_busy ? permit_lifetime : permit_linger));
}

bool key_permits::is_in_use(instant now) const noexcept {
  return waiting_ + running_ > 0 || asked_ || !spare_.empty()
         || now < expected_until_;
}

/// A refused lock does not hold back a lock that is in hand.
instant key_permits::next_chance(instant now) const {
  const auto retry = spare_.empty() || is_rate_outdated_ ? retry_at_ : now;
  return std::max(retry,
                  rules_->rate ? rate_.next_free(*rules_->rate, now) : now);
}

instant key_permits::idle_at() const noexcept {
  return std::max<instant>({rate_.idle_at(), retry_at_, contended_until_,
                            last_end_ + (5 * pace_window)});
}

void key_permits::drop_older(instant than) {
  std::erase_if(spare_, [&](const job_permit& permit) {
    if (permit.taken < than)
      dropped_->push_back(permit);
    return permit.taken < than;
  });
}

} // namespace inbox::claims
