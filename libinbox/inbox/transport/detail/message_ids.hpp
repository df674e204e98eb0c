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

/// Removes those headers from a received message.
/// @returns its id; empty if it has none, or that of another message.
inline std::string take_header_id(outgoing& received) {
  auto id = received.headers.extract(std::string{message_id_header});
  const auto check = received.headers.extract(std::string{id_check_header});
  if (!id
      || (check && check.mapped() != id_check(id.mapped(), received.payload)))
    return {};
  return std::move(id.mapped());
}

} // namespace inbox::detail
