#pragma once

#include "inbox/store/cost_meter.hpp"
#include "inbox/values/cost_pace.hpp"

namespace inbox::store {

/// Paces the batches of one pruning. It uses most of a connection's time while
/// there is a backlog, and otherwise a hundredth.
class prune_pace {
public:
  void begin_batch(connection& database) { meter_.start(database); }

  /// Whether this batch may search from the start, and not from its position.
  [[nodiscard]] bool is_sweep_due() const {
    return sweeps_.is_due(instant::clock::now());
  }

  /// Follows that search.
  /// @param round_trips those of the batch so far.
  void on_sweep(std::ptrdiff_t round_trips) {
    sweeps_.on_run(meter_.cost(round_trips), instant::clock::now());
  }

  /// @param has_more the batch's result.
  /// @param interval the shortest pause without a backlog.
  /// @returns the time until the next batch.
  duration end_batch(const expected<bool>& has_more, duration interval) {
    const bool has_cost = has_more
                          || has_more.error().code() == errc::timed_out;
    const auto cost = has_cost ? meter_.cost(batch_round_trips)
                               : instant::duration{};
    if (has_more.value_or(false)) {
      backlog_.on_run(cost / 4, {});
      return backlog_.pause();
    }
    idle_.on_run(cost, {});
    return std::max(interval, idle_.pause());
  }

private:
  /// A search, and a transaction that locks and deletes.
  static constexpr std::ptrdiff_t batch_round_trips = 5;

  cost_meter meter_;
  cost_pace sweeps_{100};
  cost_pace idle_{100};
  cost_pace backlog_{1, cost_pace::short_pause};
};

} // namespace inbox::store
