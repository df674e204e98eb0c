#pragma once

// What the services of this process report to those that wait for them.

#include <functional>
#include <map>
#include <string>

#include "inbox/durable/request_offer.hpp"
#include "inbox/store/durable/replies.hpp"

namespace inbox::actors {

/// Receives the events of the queues with one name, while it exists. Another
/// table or database may have a queue of the same name. Thread-safe.
template <class Event>
class queue_listener {
public:
  /// Called on any thread. It must not block.
  using listener = std::function<void(const Event&)>;
  using listeners = std::multimap<std::string, listener>;

  queue_listener(std::string queue, listener on_event);
  ~queue_listener();
  queue_listener(const queue_listener&) = delete;
  queue_listener& operator=(const queue_listener&) = delete;

  /// Without listeners, this costs one atomic load.
  static void report(const std::string& queue, const Event& event);
  /// Whether the queue has a listener.
  static bool exists(const std::string& queue);

private:
  typename listeners::iterator entry_;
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
