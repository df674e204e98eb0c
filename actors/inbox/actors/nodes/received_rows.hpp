#pragma once

#include <map>

#include "inbox/actors/nodes/wire.hpp"
#include "inbox/delivery/delivery.hpp"

namespace inbox::actors {

/// Makes deliveries again of rows that came over the network. Not thread-safe.
class received_rows {
public:
  using progress_sink = decltype(subscription::on_progress);

  /// @param on_progress receives what the jobs' handlers report.
  explicit received_rows(progress_sink on_progress = {})
    : on_progress_{std::move(on_progress)} {}

  /// @returns the delivery, whose number is the call's; `errc::undecodable`
  ///          when its columns make no table.
  expected<shared_delivery> read(const call_order& order);

private:
  expected<shared_statements> describe(const call_order& order);

  progress_sink on_progress_;
  std::map<std::string, shared_statements, std::less<>> by_queue_;
};

} // namespace inbox::actors
