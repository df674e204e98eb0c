#pragma once

#include "inbox/transport/settings.hpp"
#include "inbox/values/outgoing.hpp"
#include "inbox/values/stable_hash.hpp"

namespace inbox::detail {

/// Ties a message's id header to its payload, so that a source notices when
/// other software has copied the headers into a new message.
inline constexpr std::string_view id_check_header = "x-message-check";

/// The value of that header.
inline std::string id_check(std::string_view id, std::string_view payload) {
  return stable_hash{}.add_field(id).add_bytes(payload).hex();
}

/// Whether a sink writes this header from the message's id.
inline bool is_id_header(std::string_view name) {
  return name == message_id_header || name == id_check_header;
}

/// Removes a header, and returns its value.
inline std::optional<std::string> take_header(header_map& headers,
                                              std::string_view name) {
  const auto found = headers.find(name);
  if (found == headers.end())
    return std::nullopt;
  return std::move(headers.extract(found).mapped());
}

/// Removes the id's headers from a received message.
/// @returns its id; empty if it has none, or that of another message.
inline std::string take_header_id(outgoing& received) {
  auto id = take_header(received.headers, message_id_header);
  const auto check = take_header(received.headers, id_check_header);
  if (!id || (check && *check != id_check(*id, received.payload)))
    return {};
  return std::move(*id);
}

} // namespace inbox::detail
