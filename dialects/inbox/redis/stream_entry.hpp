#pragma once

#include <span>
#include <string_view>

#include "inbox/redis/stream_url.hpp"
#include "inbox/values/outgoing.hpp"

namespace inbox::redis {

// An entry has the field `payload`, and one field for each header. The id and
// the key are the headers `x-message-id` and `x-message-key`. A header that is
// named `payload`, or whose name begins with `header:`, gets that prefix.

/// Appends the XADD command of a message to a pipeline.
void append_xadd(std::string& pipeline, const outgoing& message,
                 const stream_url& target);

/// Also reads the entries of other producers: without a `payload` field, the
/// payload is a JSON object of all fields.
/// @param fields names and values, alternating.
outgoing read_entry(const address& server, const std::string& stream,
                    std::string_view entry_id,
                    std::span<const std::string_view> fields);

} // namespace inbox::redis
