#pragma once

#include "inbox/store/executor.hpp"

namespace inbox::store {

/// Delivers what `queue_mail` has added for one queue, in a service
/// that runs no router. Each call goes on with the next receivers.
class mail_sweep {
public:
  /// @returns whether the queue has to be woken.
  expected<bool> deliver(const executor& tables, time_point now);

private:
  std::string last_partition_;
};

} // namespace inbox::store
