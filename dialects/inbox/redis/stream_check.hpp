#pragma once

#include "inbox/redis/link.hpp"

namespace inbox::redis {

/// @returns `errc::no_route` if the key is no stream and cannot become one.
inline expected<void> check_stream(link& server, const std::string& key,
                                   bool may_be_missing, instant until) {
  const auto answer = server.ask({"TYPE", key}, until);
  // A user may be allowed to append to a stream and not to inspect it.
  if (!answer && answer.error().native() == "NOPERM")
    return {};
  if (!answer)
    return refuse(errc::connect, answer.error().message());
  const std::string type{bytes_of(**answer)};
  if (type == "stream" || (type == "none" && may_be_missing))
    return {};
  return refuse(
    errc::no_route,
    type == "none"
      ? "Redis has no stream " + key + "; create it first"
      : "the Redis key " + key + " is a " + type + ", not a stream");
}

} // namespace inbox::redis
