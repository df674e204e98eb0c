#pragma once

#include "inbox/actors/service/periodic_part.hpp"

namespace inbox::actors {

/// The part of a service that deletes finished jobs older than `keep_finished`,
/// old replies and the rates of idle keys.
class pruner final : public periodic_part {
public:
  /// The arguments outlive this.
  pruner(const service_context& context, const queue_set& queues)
    : periodic_part{"pruner", context, queues} {}

private:
  expected<void> add_tasks(const queue_set& queues,
                           const service_settings& settings) override;
};

} // namespace inbox::actors
