#include "inbox/http/request_headers.hpp"

#include <algorithm>
#include <array>
#include <random>

#include "inbox/http/signature.hpp"
#include "inbox/values/text/letter_case.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox::http {

namespace {

using namespace std::string_view_literals;

constexpr std::size_t max_header_bytes = std::size_t{64} * 1024;

constexpr std::array reserved_names{"accept-encoding"sv,
                                    "authorization"sv,
                                    "connection"sv,
                                    "content-length"sv,
                                    "cookie"sv,
                                    "expect"sv,
                                    "forwarded"sv,
                                    "host"sv,
                                    "http2-settings"sv,
                                    "keep-alive"sv,
                                    "te"sv,
                                    "trailer"sv,
                                    "transfer-encoding"sv,
                                    "upgrade"sv,
                                    "user-agent"sv,
                                    "x-method-override"sv,
                                    "x-original-url"sv,
                                    "x-real-ip"sv,
                                    "x-rewrite-url"sv};

constexpr std::array reserved_prefixes{"proxy-"sv, "webhook-"sv,
                                       "x-forwarded-"sv, "x-http-method"sv};

bool is_reserved(std::string name) {
  // CGI-style servers do not distinguish "_" from "-".
  std::ranges::replace(name, '_', '-');
  return std::ranges::count(reserved_names, name) > 0
         || std::ranges::any_of(reserved_prefixes, [&](auto prefix) {
              return name.starts_with(prefix);
            });
}

bool is_header_name(std::string_view name) {
  constexpr auto allowed
    = "abcdefghijklmnopqrstuvwxyz0123456789!#$%&'*+-.^_`|~"sv;
  return !name.empty() && name.find_first_not_of(allowed) == std::string::npos;
}

/// Escapes the bytes that a server might trim or decode, which would invalidate
/// the signature, and the dot, which separates the signed parts.
std::string webhook_id(std::string_view id) {
  if (id.empty()) {
    std::random_device random;
    std::uniform_int_distribution<std::uint64_t> number;
    return "msg_" + std::to_string(number(random))
           + std::to_string(number(random));
  }
  return percent_encode(id, ".");
}

std::vector<std::string> own_lines(const endpoint& target,
                                   const request& message, time_point now) {
  const auto id = webhook_id(message.id);
  const auto timestamp = std::to_string(
    std::chrono::floor<std::chrono::seconds>(now.time_since_epoch()).count());
  // "Expect:" saves the round trip that libcurl makes before a large body.
  std::vector<std::string> lines{"Expect:", "user-agent: libinbox",
                                 "webhook-id: " + id,
                                 "webhook-timestamp: " + timestamp};
  if (!target.signing_keys.empty())
    lines.push_back("webhook-signature: "
                    + sign(target.signing_keys, id, timestamp, message.body));
  if (!target.token.empty())
    lines.push_back("authorization: Bearer " + target.token);
  return lines;
}

/// libcurl removes a header that is written "name:", and sends "name;" empty.
std::string header_line(const std::string& name, const std::string& value) {
  return value.empty() ? name + ";" : name + ": " + value;
}

} // namespace

bool is_header_value(std::string_view text) {
  const auto is_control = [](unsigned char c) { return c < ' ' || c == 0x7f; };
  return std::ranges::none_of(text, is_control) && is_utf8(text)
         && !text.starts_with(' ') && !text.ends_with(' ');
}

expected<std::vector<std::string>>
header_lines(const endpoint& target, const request& message, time_point now) {
  auto lines = own_lines(target, message, now);
  bool has_type = false;
  auto bytes = message.id.size();
  for (const auto& [name, value] : message.headers) {
    const auto lower = in_lower_case(name);
    if (!is_header_name(lower) || !is_header_value(value))
      return refuse(errc::undecodable,
                    "the header \"" + to_printable(name, 60)
                      + "\" cannot be sent over HTTP; remove its control "
                        "characters, outer spaces and invalid UTF-8");
    if (is_reserved(lower))
      continue;
    has_type = has_type || lower == "content-type";
    bytes += lines.emplace_back(header_line(name, value)).size();
  }
  if (bytes > max_header_bytes)
    return refuse(errc::undecodable, "the headers are larger than 64 KiB");
  if (!has_type)
    lines.emplace_back("content-type: application/json");
  return lines;
}

} // namespace inbox::http
