#pragma once

#include "inbox/values/outgoing.hpp"

namespace inbox::detail {

/// A source ends a batch once it has this many bytes.
inline constexpr std::size_t max_batch_bytes = std::size_t{4} << 20;

/// The bytes of a message's payload, key and headers.
inline std::size_t message_bytes(const outgoing& message) {
  auto bytes = message.payload.size()
               + (message.partition_key ? message.partition_key->size() : 0);
  for (const auto& [name, text] : message.headers)
    bytes += name.size() + text.size();
  return bytes;
}

} // namespace inbox::detail
