#include "inbox/claims/scan_plan.hpp"

namespace inbox::claims {

namespace {

constexpr duration shortest_busy_pause = 5ms;
/// A poll asks for a new round if the last one is older.
constexpr duration round_lifetime = 200ms;

/// Bounds the statements of a queue whose keys all wait.
constexpr duration pause_per_step = 200ms;
constexpr duration longest_step_pause = 5s;

} // namespace

void scan_plan::restart() noexcept {
  after_.reset();
  is_wanted_ = true;
  skips_pause_ = true;
}

instant scan_plan::next_step(bool has_idle_workers) const noexcept {
  if (is_running_ || (!after_ && !is_wanted_))
    return instant::max();
  return pause_end(has_idle_workers);
}

bool scan_plan::on_order(bool has_idle_workers, instant now) noexcept {
  const auto age = now - ended_;
  if (has_idle_workers) {
    is_wanted_ |= has_claimed_ || (!is_in_round() && age >= round_lifetime);
    return false;
  }
  if (is_in_round() || !has_claimed_ || now < pause_end(false))
    return false;
  is_wanted_ = true;
  // On a slow link, frequent claims cannot afford the wait.
  return age
         >= std::min<instant::duration>(round_lifetime, 10 * (ended_ - begun_));
}

instant scan_plan::pause_end(bool has_idle_workers) const noexcept {
  if (after_ || skips_pause_)
    return {};
  const auto pause = has_idle_workers
                       ? pace_.pause() / 3
                       : std::max(pace_.pause(), shortest_busy_pause);
  return std::max<instant>(not_before_, ended_ + pause);
}

key_scan scan_plan::begin(instant now) {
  is_running_ = true;
  skips_pause_ = false;
  if (!after_) {
    is_wanted_ = false;
    follows_claims_ = std::exchange(has_claimed_, false);
    begun_ = now;
    keys_ = 0;
    cost_ = {};
    fruitless_steps_ = 0;
  }
  const bool checks_index = now >= next_index_check_;
  if (checks_index)
    next_index_check_ = now + 1min;
  return {.after = after_, .rows = rows_, .checks_index = checks_index};
}

void scan_plan::on_step(const keys_found& found, std::size_t new_keys,
                        instant::duration cost, instant now) {
  is_running_ = false;
  after_ = found.goes_on_after;
  keys_ += found.keys.size();
  if (found.unindexed_jobs > 0)
    next_index_check_ = {}; // the backlog may grow
  // A new key counts a fifth.
  const auto keys = std::max<std::int64_t>(std::ssize(found.keys), 1);
  cost_ += cost - (cost * 4 * static_cast<std::int64_t>(new_keys) / 5 / keys);
  // A database may return many rows of each key, which a long step would waste.
  if (after_) {
    rows_ = std::min(static_cast<std::uint32_t>(keys) * fewest_rows, most_rows);
    fruitless_steps_ += new_keys == 0 ? 1 : 0;
    return;
  }
  pace_.on_run(cost_, now);
  ended_ = now;
  if (!follows_claims_ && !has_claimed_)
    not_before_ = now
                  + std::min(fruitless_steps_ * pause_per_step,
                             longest_step_pause);
}

/// The step may have timed out, for its size or for a missing index.
void scan_plan::on_failure(instant now) {
  is_running_ = false;
  is_wanted_ = true;
  after_.reset();
  rows_ = 4;
  next_index_check_ = {};
  not_before_ = now + 1s;
}

} // namespace inbox::claims
