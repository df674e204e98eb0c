#pragma once

#include <condition_variable>
#include <memory>
#include <mutex>
#include <optional>
#include <vector>

#include "inbox/actors/lease/protocol.hpp"
#include "inbox/actors/service/drain_order.hpp"
#include "inbox/actors/workers/workers.hpp"

namespace inbox {

/// What the actors of a service tell it, and how it drains them. Shared with
/// them, since they may end after it. Any thread.
class service_end {
public:
  /// @param grace see `service_settings::drain_grace`.
  explicit service_end(duration grace) : grace_{grace} {}

  /// The position of the queue that is added next.
  [[nodiscard]] std::size_t next_place() const {
    const std::scoped_lock lock{mutex_};
    return queues_.size();
  }
  void add(actors::supervisor s, std::weak_ptr<actors::workers> handlers,
           duration drain_timeout, std::function<actors::drain_stage()> stage);
  /// Drains every queue, those added later too. Unless `at_once`, each waits
  /// for its stage.
  void drain(bool at_once);
  /// The queue at that position stops the service, and so waits for no stage.
  void drain_from(std::size_t queue);
  /// @param queue its position among the calls of `add`.
  void on_queue_end(std::size_t queue, std::optional<failure> why);
  /// Something beside the queues cannot go on, and ends the service.
  void stop_by(failure why);
  /// An actor has died. Handlers are asked to end at once, and the queues are
  /// not waited for beyond the grace, since one of them may never end.
  void abort(failure why);

  // Each calls its function once, at once if that has happened already. The
  // function must not block or call back.
  void when_draining(std::function<void()> notify);
  /// @param notify receives the time that the queues have left.
  void when_aborted(std::function<void(duration)> notify);

  /// Waits until the service drains, or every queue has ended.
  /// @returns false when `at_most` passed first.
  bool wait(std::optional<duration> at_most);

  /// Waits until every queue has drained.
  /// @returns false when one is well past its drain time-out.
  bool wait_for_queues();

  bool is_draining() const {
    const std::lock_guard lock{mutex_};
    return draining_;
  }
  /// Whether the queue at that position has begun to drain.
  [[nodiscard]] bool is_draining(std::size_t queue) const {
    const std::scoped_lock lock{mutex_};
    return order_.is_draining(queue);
  }
  std::optional<failure> stopped_by() const;
  /// Lets go of the queues.
  void forget();

private:
  bool have_queues_ended() const;
  void drain_next_queues(bool takes_all);

  duration grace_;
  mutable std::mutex mutex_;
  std::condition_variable changed_;
  std::vector<actors::supervisor> queues_;
  std::vector<std::weak_ptr<actors::workers>> handlers_;
  std::vector<std::function<void()>> on_draining_;
  std::vector<std::function<void(duration)>> on_abort_;
  actors::drain_order order_;
  duration longest_drain_{};
  std::size_t ended_ = 0;
  bool draining_ = false;
  bool is_aborted_ = false;
  std::optional<failure> stopped_by_;
};

} // namespace inbox
