#pragma once

// What the services of this process report to those that wait for them.

#include <string>

#include "inbox/durable/request_offer.hpp"
#include "inbox/statements/added_signal.hpp"
#include "inbox/store/durable/replies.hpp"

namespace inbox::actors {

/// Receives the events of the queues with one name, while it exists. Another
/// table or database may have a queue of the same name. Thread-safe.
template <class Event>
class queue_listener {
public:
  queue_listener(std::string queue, event_signal<Event>::listener on_event)
    : entry_{all().listen(std::move(on_event), std::move(queue))} {}

  static void report(const std::string& queue, const Event& event) {
    all().notify(event, queue);
  }
  /// Whether the queue has a listener.
  static bool exists(const std::string& queue) {
    return all().has_listener(queue);
  }

private:
  /// Never destroyed, because a service may be a global object.
  static event_signal<Event>& all() {
    static auto* const signal = new event_signal<Event>;
    return *signal;
  }

  std::shared_ptr<void> entry_;
};

/// Receives the id of each job that a service of this process ends, after the
/// commit. That is only a reason to read the job.
using ended_jobs = queue_listener<value>;

/// Replies that a service of this process has committed.
struct committed_replies {
  const database* source = nullptr;
  const table_name& jobs;
  std::span<const store::stored_reply> replies;

  /// Whether a reply with the keys of a request to `queue` is certain to be for
  /// that request. Otherwise it is only a reason to poll.
  bool is_certain(const store::stored_reply& reply, const database* target,
                  const subscription& queue) const {
    return store::is_generated_key(reply.to.request_key)
           || (source == target && jobs == queue.description.name());
  }
};

using local_replies = queue_listener<committed_replies>;

/// Requests that a service of this process may handle directly.
struct local_offer {
  const database* source = nullptr;
  const subscription& queue;
  const shared_offer& requests;
  bool& is_taken;
};

/// Exists while this process serves the workflows of a queue.
using local_server = queue_listener<local_offer>;

/// Whether a request could skip the mailbox. The send reports an invalid one.
bool may_be_direct(const subscription& queue, const job_signal& request);
/// @returns false if no service on that pool takes the requests.
bool offer_locally(const database* source, const subscription& queue,
                   const shared_offer& requests);

} // namespace inbox::actors
