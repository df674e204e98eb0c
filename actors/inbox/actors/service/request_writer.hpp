#pragma once

#include "inbox/actors/service/router.hpp"
#include "inbox/actors/workers/task_thread.hpp"
#include "inbox/actors/writer/batch_writer.hpp"

namespace inbox::actors {

inline failure stopped_during_request() {
  return {errc::outcome_unknown,
          "the service stopped before the request ended; check whether it took "
          "effect before you repeat it"};
}

/// Publishes messages without blocking. Jobs and outbox records go to their
/// writers. Layers and route functions run on one thread, in order.
/// Thread-safe; it may outlive the service.
class request_writer : public std::enable_shared_from_this<request_writer> {
public:
  /// Called once, on any thread. It must not block.
  using callback = std::function<void(expected<void>)>;

  /// @pre the router has started.
  request_writer(const router& routes, std::shared_ptr<const batch_writer> jobs,
                 failure_sink on_death)
    : layers_{routes.custom_layers()},
      stage_{routes.row_stager()},
      publisher_{routes.as_publisher()},
      jobs_{std::move(jobs)},
      on_death_{std::move(on_death)} {}

  bool has_layers() const noexcept { return !layers_.empty(); }

  /// What the message becomes after the layers.
  expected<staged_message> stage(const outgoing& message) const {
    return stage_(message);
  }

  void write(expected<staged_message> staged, callback done);

  /// @param batches lets a layer's `next` return before the commit.
  void publish_through_layers(outgoing message, bool batches, callback done);

  /// Starts no more user code.
  void close() noexcept { is_closed_ = true; }

private:
  void forward(recorded_message recorded, callback done);
  void batch_through_layers(const outgoing& message, callback done);
  void run_user_code(std::function<void(callback)> work, callback done);

  std::vector<publish_layer> layers_;
  message_stager stage_;
  publisher publisher_;
  std::shared_ptr<const batch_writer> jobs_;
  failure_sink on_death_;
  std::atomic<bool> is_closed_{false};
  task_thread thread_;
};

} // namespace inbox::actors
