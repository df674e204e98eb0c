#pragma once

#include "inbox/actors/service/periodic_part.hpp"

namespace inbox::actors {

/// The part of a service that delivers mail without a router, and that finds
/// the typed actors which no claim would take: those that other code could not
/// serve, and new ones behind busy ones.
class actor_waker final : public periodic_part {
public:
  /// The arguments outlive this.
  actor_waker(const service_context& context, const queue_set& queues)
    : periodic_part{"actor waker", context, queues} {}

private:
  expected<void> add_tasks(const queue_set& queues,
                           const service_settings& settings) override;
};

} // namespace inbox::actors
