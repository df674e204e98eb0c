#pragma once

#include <deque>
#include <functional>
#include <memory>
#include <vector>

#include "inbox/actors/service/service_table.hpp"
#include "inbox/actors/sessions/periodic_job.hpp"
#include "inbox/monitor/looks/look_budget.hpp"
#include "inbox/store/cost_meter.hpp"

namespace inbox::actors {

/// Where the page or the monitor gets its connections to one database.
struct connection_source {
  shared_database database;
  pool_source borrowed{}; ///< a service's pool; if empty, the loop has its own
  std::uint32_t size = 1; ///< of its own pool
};

/// Runs queries periodically on a pool, for as much time as `look_budget`
/// allows.
class look_loop {
public:
  using look = std::function<expected<void>(connection&)>;
  using sink = std::function<void(const failure&)>;

  /// @param on_gone called each time that there is no connection, and when the
  ///        loop has died. Must not block.
  /// @param after delays the first round, which the budget does not cover.
  look_loop(connection_source source, std::vector<look> looks, sink on_gone,
            duration after = {});
  /// Interrupts a query in progress.
  ~look_loop();
  look_loop(const look_loop&) = delete;
  look_loop& operator=(const look_loop&) = delete;

  /// Adds a query. @pre another query of this loop calls it.
  void add(look next);

  /// Lends a connection of the same pool to this thread, until the result is
  /// dropped. Thread-safe.
  expected<std::shared_ptr<connection>> borrow(duration at_most) const;

private:
  void open_own_pool(const connection_source& source);
  /// @returns the time until the next query is due.
  duration run_next(connection& database);

  std::deque<look> looks_; ///< One may add others while it runs.
  const sink on_gone_;
  look_budget budget_{looks_.size()};
  store::cost_meter meter_;
  private_system system_;
  const std::shared_ptr<connection_pool> own_pool_
    = std::make_shared<connection_pool>();
  pool_source pool_;
  std::optional<periodic_job> timer_;
};

} // namespace inbox::actors
