#pragma once

#include "inbox/commit/workflows/step_write.hpp"
#include "inbox/delivery/delivery.hpp"
#include "inbox/delivery/tracer.hpp"
#include "inbox/store/executor.hpp"
#include "inbox/store/workflows/steps.hpp"
#include "inbox/values/log.hpp"
#include "inbox/workflow/workflow_handler.hpp"

namespace inbox {

class message_observer;

/// What the workflows of one queue share. Any thread.
struct workflow_environment {
  using work = std::function<expected<void>(connection&)>;

  workflow_handler function;
  shared_database database{};
  clock_source clock{};
  /// Lends a connection to the calling thread. The work does not throw.
  /// `step_of` is the job if the work runs one of its steps, and so may keep
  /// the connection for long; otherwise it is null.
  std::function<expected<void>(const work&, const context* step_of)>
    with_connection{};
  /// Wakes the queues that a transactional step has added jobs to.
  std::function<void(const added_rows&)> on_added{};
  tracer trace{}; ///< begins the spans of steps; may be empty
  std::function<bool()>
    is_draining{}; ///< whether the service stops; may be empty
  /// Requests the stop after that time. Without it, no step is told of its
  /// time-out.
  std::function<void(duration, std::stop_source)> stop_after{};
  /// Whether a workflow that has waited goes ahead of those that have not
  /// begun.
  bool raises_priority = false;
  log_sink log{};                               ///< may be empty
  std::shared_ptr<message_observer> observer{}; ///< may be null

  /// Runs a query of the store for that queue, on a borrowed connection.
  template <class Query>
  auto query(const subscription& queue, Query run) const {
    const auto lend = [&](const auto& reader) {
      return with_connection(
        [&](connection& link) {
          return reader(store::executor{link, database->speaks(), queue});
        },
        nullptr);
    };
    return store::query_through(lend, std::move(run));
  }
};

} // namespace inbox
