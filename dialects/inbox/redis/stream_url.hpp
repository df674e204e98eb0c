#pragma once

#include <cstdint>

#include "inbox/redis/address.hpp"

namespace inbox::redis {

/// What the URL of a sink or a source says.
struct stream_url {
  address server{};
  /// Whether a missing stream is created when it is first used.
  bool create_streams = true;
  /// About how many entries a stream keeps, read or not; 0 keeps all.
  std::uint64_t max_length = 0;
  /// The default is that of the server's `proto-max-bulk-len`.
  std::uint64_t max_message_bytes = std::uint64_t{512} << 20;
};

/// @returns `errc::invalid_setting`, without any text of the URL.
expected<stream_url> read_stream_url(std::string_view url);

} // namespace inbox::redis
