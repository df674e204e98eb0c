#include "inbox/store/claims/floor_survey.hpp"

#include <algorithm>
#include <utility>

namespace inbox::store {

namespace {

/// Time for most claimed jobs to finish, so that their keys do not become old.
constexpr auto floor_interval = 200ms;

} // namespace

expected<void> floor_survey::run(const executor& tables,
                                 std::int64_t claimed_id, instant now) {
  claimed_id_ = std::max(claimed_id_, claimed_id);
  if (now < next_)
    return {};
  next_ = now + floor_interval;
  return follow_writers(tables).and_then(
    [&] { return read_floor(tables, now); });
}

expected<void> floor_survey::follow_writers(const executor& tables) {
  return read_writers(tables).transform([this](table_writers open) {
    // An INSERT that sets an id of its own may be ahead of the sequence.
    if (open.incarnation != writers_.incarnation || claimed_id_ > open.last_id)
      *this = {};
    const auto is_open = [&open](const std::string& transaction) {
      return open.has_prepared || open.transactions.contains(transaction);
    };
    if (std::ranges::any_of(writers_.transactions, is_open))
      return;
    safe_id_ = std::exchange(awaited_id_, claimed_id_);
    writers_ = std::move(open);
  });
}

expected<void> floor_survey::read_floor(const executor& tables, instant now) {
  const bool sweeps = sweeps_.is_due(now);
  if (safe_id_ == lowest_id
      || (!sweeps && (floor_.id == lowest_id || !steps_.is_due(now))))
    return {};
  meter_.start(tables.database);
  auto found = sweeps ? find_floor(tables, safe_id_)
                      : raise_floor(tables, floor_, safe_id_);
  const auto cost = meter_.cost();
  (sweeps ? sweeps_ : steps_).on_run(cost, now + cost);
  if (sweeps && !found)
    floor_ = {};
  return std::move(found).transform(
    [this](key_floor raised) { floor_ = std::move(raised); });
}

} // namespace inbox::store
