#pragma once

// What the sender of a request can find out about it.

#include <map>

#include "inbox/store/durable/replies.hpp"
#include "inbox/workflow/job_signal.hpp"

namespace inbox::store {

struct request_status {
  /// The reply, or why none can be expected. Empty while the request is open.
  std::optional<stored_reply> reply{};
  /// That error is no answer: the actor is dead, or a reply may have expired.
  bool is_doubtful = false;

  bool has_ended() const noexcept { return reply.has_value(); }
};

using request_statuses = std::map<request_address, request_status>;

/// Makes a message a request, with a new key if it has none.
request_address make_request(job_signal& message);

/// Has an entry for each request. One without a reply has ended if no
/// unfinished job has its actor's key. @pre the requests have been committed.
expected<request_statuses>
read_statuses(const executor& tables,
              std::span<const request_address> requests);

/// What the sender gets at the end of its wait. No error of a poll may suggest
/// that the request was not sent.
expected<std::string> final_reply(const expected<request_status>& last_poll,
                                  const request_address& request,
                                  duration timeout);

} // namespace inbox::store
