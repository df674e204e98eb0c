#pragma once

#include <functional>
#include <thread>
#include <vector>

#include "inbox/monitor/looks/look_budget.hpp"
#include "inbox/statements/driver.hpp"

namespace inbox::actors {

/// Looks at a database again and again, by a thread and a session of its own,
/// for as much time as `look_budget` allows.
class look_loop {
public:
  using look = std::function<expected<void>(connection&)>;
  using sink = std::function<void(const failure&)>;

  /// @param on_gone told each time that no session can be opened.
  /// @param after how long nothing is looked at: the first round's time is
  ///        nobody's share yet.
  look_loop(shared_database where, std::vector<look> looks, sink on_gone = {},
            duration after = {});

private:
  void run(const std::stop_token& stop, duration after);
  void look_through(connection& on, const std::stop_token& stop);

  const shared_database where_;
  const std::vector<look> looks_;
  const sink on_gone_;
  look_budget budget_{looks_.size()};
  std::jthread thread_; ///< Last: it uses the others.
};

} // namespace inbox::actors
