#pragma once

#include "inbox/nats/connection.hpp"
#include "inbox/values/outgoing.hpp"

namespace inbox::nats {

// NATS headers are lines of text, and the server obeys those named Nats-*. A
// header that a line cannot hold exactly, or that the server might obey,
// travels percent-encoded in one other header:
//
//   x-escaped-headers: note=two%0Alines&empty=

/// @param reply the subject on which the stream acknowledges it.
/// @returns null if memory is exhausted.
handle<natsMsg> to_nats(const outgoing& message, const std::string& reply);

/// Also reads the messages of other producers. The id stays empty if the
/// message has neither `x-message-id` nor `Nats-Msg-Id`.
outgoing from_nats(natsMsg& message);

} // namespace inbox::nats
