#include "inbox/redis/envelope.hpp"

#include <optional>

namespace inbox::redis {

namespace {

constexpr std::string_view mark = "inbox:";

struct opened {
  header_map headers;
  std::string_view payload;
};

/// Nothing when the octets do not begin with a line of headers.
std::optional<opened> open(std::string_view octets) {
  if (!octets.starts_with(mark) || !octets.substr(mark.size()).starts_with('{'))
    return std::nullopt;
  const auto end = octets.find('\n');
  if (end == octets.npos)
    return std::nullopt;
  auto headers = parse_headers(octets.substr(mark.size(), end - mark.size()));
  if (!headers)
    return std::nullopt;
  return opened{std::move(*headers), octets.substr(end + 1)};
}

} // namespace

expected<std::string> wrap(const outgoing& message) {
  if (message.headers.empty() && !open(message.payload))
    return message.payload;
  return to_json(message.headers)
    .transform([&message](const std::string& headers) {
      return std::string{mark} + headers + '\n' + message.payload;
    });
}

outgoing unwrap(std::string name, std::string_view octets) {
  if (auto all = open(octets))
    return {std::move(name), std::string{all->payload},
            std::move(all->headers)};
  return {std::move(name), std::string{octets}, {}};
}

} // namespace inbox::redis
