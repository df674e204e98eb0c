#pragma once

#include <mutex>
#include <unordered_map>

#include "inbox/actors/counters.hpp"
#include "inbox/actors/workers/after_calls.hpp"
#include "inbox/actors/workers/call_ends.hpp"
#include "inbox/actors/workers/key_limits.hpp"
#include "inbox/actors/workers/thread_team.hpp"
#include "inbox/decisions/expiry.hpp"
#include "inbox/delivery/client.hpp"
#include "inbox/delivery/layer.hpp"
#include "inbox/delivery/tracer.hpp"

namespace inbox::actors {

/// Puts something around a handler that, unlike a layer, sees a whole batch.
using handler_wrapper = std::function<handler_call(handler_call)>;

/// What surrounds the call of a queue's handler, whatever its kind. From the
/// outside in: limits, expiry, both histograms, the handler's scope, the trace,
/// layers and wrappers. Thread-safe.
///
/// A kind that has no thread for each call uses `has_expired`, `on_start`,
/// `in_scope` and `on_end`. Those cover everything unless `needs_function` is
/// true.
class call_path : public std::enable_shared_from_this<call_path> {
public:
  struct parts {
    shared_database database{};
    clock_source clock{};
    std::optional<publisher> publishes{}; ///< sends the handler's messages
    std::shared_ptr<client_lender> clients{};
    std::shared_ptr<after_calls> after{};
    std::shared_ptr<queue_counters> counters{};
    std::shared_ptr<key_limits> limits{}; ///< null where there are none
    tracer trace{};                       ///< may be empty
    std::vector<handler_layer> layers{};
    std::vector<handler_wrapper> wrappers{};
  };

  explicit call_path(parts all) : parts_{std::move(all)} {}

  /// Whether a part wraps a function call, so that each call needs a thread
  /// from its start to its end.
  bool needs_function() const noexcept;

  /// The handler within the whole path.
  handler_call around(handler_call inner) const;

  /// Where workers that do not use `around` report the ends of their calls.
  /// Follow-ups pass the publish layers on their way to `ends`.
  std::shared_ptr<call_ends> before(std::shared_ptr<call_ends> ends,
                                    const subscription& queue) const;

  /// Whether to answer `too_late_to_start` instead of starting the job: its
  /// deadline has passed, or its row has to be read again.
  bool has_expired(const delivery& job) const;
  /// Records how long the job has waited.
  /// @returns the start of its call.
  instant on_start(const delivery& job) const;
  /// Runs a part of the job's call on this thread.
  void in_scope(const delivery& job, const std::function<void()>& part) const;
  /// Records how long a call has run.
  void on_end(instant started) const;

private:
  bool is_outdated(const delivery& job) const;
  void record_wait(const delivery& job, time_point now) const;
  template <class Call>
  auto with_service(const lent_client* transaction, const Call& call) const;
  handler around_one(const handler& inner) const;
  batch_handler without_expired(batch_handler inner) const;
  batch_handler around_batch(const batch_handler& inner) const;

  parts parts_;
  mutable std::mutex mutex_; ///< guards `outdated_`
  mutable std::unordered_map<value, delivery_number, value_hash> outdated_;
};

using shared_call_path = std::shared_ptr<const call_path>;

} // namespace inbox::actors
