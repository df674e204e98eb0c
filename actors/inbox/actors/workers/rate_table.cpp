#include "inbox/actors/workers/rate_table.hpp"

#include "inbox/actors/random.hpp"
#include "inbox/store/lock_waits.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox::actors {

time_point rate_table::to_stored(instant time) const {
  return time_point{std::chrono::ceil<duration>(time.time_since_epoch())
                    + offset_};
}

/// The offset stays while the reading fits it, so that times read back as they
/// were written.
expected<void> rate_table::follow_clock(connection& database) {
  const auto before = std::chrono::steady_clock::now();
  if (before < next_clock_check_)
    return {};
  const auto time = database.clock();
  if (!time)
    return std::unexpected(time.error());
  const auto after = std::chrono::steady_clock::now();
  if (*time < to_stored(before) - 10ms || *time > to_stored(after) + 10ms)
    offset_ += *time - to_stored(before + ((after - before) / 2));
  next_clock_check_ = after + 10s;
  return {};
}

expected<void> rate_table::exchange(connection& database, key_counts counts) {
  for (auto& count : counts)
    count.has_failed = true;
  if (auto followed = follow_clock(database); !followed)
    return followed;
  const auto now = instant::clock::now();
  std::erase_if(failed_at_,
                [now](const auto& key) { return now - key.second > 1min; });
  const auto troubled = std::ranges::stable_partition(
    counts,
    [this](const auto& count) { return !failed_at_.contains(count.key); });
  auto stored = isolate(database, {counts.begin(), troubled.begin()}, now + 1s);
  std::ranges::sort(
    troubled, {}, [this](const auto& count) { return failed_at_[count.key]; });
  for (auto& count : troubled) {
    if (!store_counts(database, {&count, 1}, store::brief_lock_wait)) {
      failed_at_[count.key] = now;
      break; // one wait for a lock is all that the other keys can spare
    }
    failed_at_.erase(count.key);
  }
  return stored;
}

expected<void> rate_table::isolate(connection& database, key_counts counts,
                                   instant until) {
  // Other processes write the same rows, so this waits longer than usual.
  constexpr duration lock_wait = 100ms;
  auto stored = store_counts(database, counts, lock_wait);
  if (stored
      || (stored.error().code() != errc::busy && !stored.error().is_refusal()))
    return stored;
  const auto now = instant::clock::now();
  if (counts.size() == 1) {
    failed_at_[counts.front().key] = now;
    return refuse(stored.error().code(),
                  "key \"" + to_printable(counts.front().key, 100)
                    + "\": " + stored.error().message());
  }
  // After the time is up, the keys that are left are tested one by one later.
  if (now > until) {
    for (const auto& count : counts)
      failed_at_[count.key] = now;
    return stored;
  }
  const auto first = isolate(database, counts.first(counts.size() / 2), until);
  const auto second = isolate(database, counts.subspan(counts.size() / 2),
                              until);
  return first ? second : first;
}

expected<void> rate_table::store_counts(connection& database, key_counts counts,
                                        duration lock_wait) {
  const store::lock_wait_limit limit{database, lock_wait};
  std::vector<store::rate_row> rows;
  for (const auto& count : counts) {
    const auto id = permits_of(lock_name_, *queue_,
                               {.setting = "most_a_minute"}, count.key);
    rows.push_back({.id = id.front(), .stamp = count.state.stamp});
    for (const auto free : count.state.free_at)
      rows.back().free_at.push_back(to_stored(free));
  }
  const auto stamp = static_cast<std::int64_t>((random_source()() >> 1U) | 1U);
  // A count may catch up on the recent past, which must not be counted twice.
  const auto stored = store::exchange_rates(
    {database, *sql_, jobs_}, rows, stamp,
    to_stored(std::chrono::steady_clock::now() - 1s));
  if (!stored)
    return std::unexpected(stored.error());
  for (std::size_t at = 0; at < counts.size(); ++at) {
    auto& [key, state, is_stored, has_failed] = counts[at];
    has_failed = false;
    state = {.stamp = (*stored)[at].stamp};
    is_stored = state.stamp == stamp;
    for (const auto free : (*stored)[at].free_at)
      state.free_at.emplace_back(free.time_since_epoch() - offset_);
  }
  return {};
}

} // namespace inbox::actors
