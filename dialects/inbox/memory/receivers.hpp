#pragma once

#include <cstddef>

#include "inbox/values/outgoing.hpp"

namespace inbox::memory {

/// Whether an outbox has a record of the message, and can send it again. A
/// message that only has the copied headers of a job has no `message_id`.
inline bool is_recorded(const outgoing& message) {
  return message.headers.contains("x-outbox-id") && !message.message_id.empty();
}

/// Reports a recorded message that no subscriber received. Any other message is
/// an announcement, which needs no listener.
inline expected<void> check_received(const outgoing& message,
                                     std::size_t receivers) {
  if (receivers > 0 || !is_recorded(message))
    return {};
  return refuse(errc::no_receiver, "no service subscribes to \"" + message.name
                                     + "\"; start one that serves this name");
}

} // namespace inbox::memory
