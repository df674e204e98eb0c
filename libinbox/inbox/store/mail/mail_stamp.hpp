#pragma once

// In inbox_messages, a typed actor's message begins with a stamp:
//
//   {"inbox.from":"sent MICROSECONDS TRACEPARENT TRACESTATE","deposit":{...}}
//
// That is the only further field that 0.3.0 accepts. It ignores a text there,
// and if the message has a real sender, its parser keeps that later field. The
// store adds the stamp and removes it, so no other code sees it.

#include "inbox/table/subscription.hpp"
#include "inbox/values/headers.hpp"
#include "inbox/workflow/job_signal.hpp"

namespace inbox::store {

struct mail_stamp {
  std::optional<time_point> sent_at{};
  header_map trace{}; ///< the sender's
};

/// The message's JSON as it is stored. It has no stamp if it is not for a typed
/// actor, or would be too large with one.
std::string stamped_body(const subscription& queue, const job_signal& message,
                         time_point now, const header_map& trace);

/// Removes the stamp of a stored message, if it has one.
mail_stamp take_stamp(std::string& body);

/// @param body at least the first 40 characters of a stored message.
std::optional<time_point> stamped_time(std::string_view body);

} // namespace inbox::store
