#include "inbox/redis/message_limit.hpp"

#include <charconv>
#include <limits>

namespace inbox::redis {

namespace {

constexpr std::size_t default_subscriber_buffer = std::size_t{32} << 20;

/// The server's allocator rounds a message up, by as much as an eighth of the
/// buffer, and the server counts the rounded size.
constexpr std::size_t usable_part_of(std::size_t buffer) {
  return buffer / 8 * 7 - buffer / 1024;
}

/// Reads "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60".
std::size_t subscriber_buffer_in(std::string_view setting) {
  constexpr std::string_view label = "pubsub ";
  auto bytes = default_subscriber_buffer;
  if (const auto at = setting.find(label); at != std::string_view::npos)
    std::from_chars(setting.data() + at + label.size(),
                    setting.data() + setting.size(), bytes);
  return bytes == 0 ? std::numeric_limits<std::size_t>::max() : bytes;
}

/// Assumes the default if the server hides its configuration.
expected<std::size_t> ask_subscriber_buffer(link& server, instant until) {
  const auto answer = server.ask(
    {"CONFIG", "GET", "client-output-buffer-limit"}, until);
  if (answer && (*answer)->elements == 2)
    return subscriber_buffer_in(bytes_of(*(*answer)->element[1]));
  if (answer || answer.error().native() == "ERR"
      || answer.error().native() == "NOPERM")
    return default_subscriber_buffer;
  return refuse(errc::connect, answer.error().message());
}

} // namespace

expected<void> check_message_size(link& server, std::size_t size,
                                  std::size_t limit, instant until) {
  if (limit == 0) {
    if (size <= usable_part_of(default_subscriber_buffer))
      return {};
    const auto buffer = ask_subscriber_buffer(server, until);
    if (!buffer)
      return std::unexpected(buffer.error());
    limit = usable_part_of(*buffer);
  }
  if (size <= limit)
    return {};
  return refuse(errc::too_large,
                "the message has " + std::to_string(size)
                  + " bytes, and Redis subscribers can receive "
                  + std::to_string(limit)
                  + "; see broker_settings::max_message_bytes");
}

} // namespace inbox::redis
