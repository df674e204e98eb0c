#pragma once

#include "inbox/delivery/delivery.hpp"
#include "inbox/workflow/step_store.hpp"
#include "inbox/workflow/step_write.hpp"
#include "inbox/workflow/workflow_handler.hpp"

namespace inbox {

/// What the workflows of one queue share. Any thread.
struct workflow_environment {
  using work = std::function<expected<void>(connection&)>;

  workflow_handler function;
  shared_database database{};
  clock_source clock{};
  /// Lends a connection to the calling thread, for reads and for transactional
  /// steps. The work does not throw.
  std::function<expected<void>(const work&)> with_connection{};
  /// Wakes the queues that a transactional step has added jobs to.
  std::function<void(const added_rows&)> on_added{};
  bool announces = false; ///< those jobs, to other services
};

} // namespace inbox
