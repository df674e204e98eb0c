#include "inbox/transport/broker_url.hpp"

#include <algorithm>
#include <cctype>

#include "inbox/values/hex.hpp"
#include "inbox/values/text/letter_case.hpp"
#include "inbox/values/text/lists.hpp"

namespace inbox {

namespace {

std::unexpected<failure> invalid_broker_url(const std::string& why) {
  return refuse(errc::invalid_setting, "the broker's URL " + why);
}

/// @returns false for a percent sign without two hexadecimal digits, or %00.
bool decode_percent(std::string_view text, std::string& into) {
  const auto decoded = decode_url_part(text);
  into = decoded.value_or("");
  return decoded.has_value();
}

std::unexpected<failure> invalid_percent_escape() {
  return invalid_broker_url("has an invalid percent escape; write % as %25");
}

expected<void> read_url_options(std::string_view query, broker_url& url) {
  while (!query.empty()) {
    auto option = take_until(query, '&');
    std::string name;
    std::string value;
    if (!decode_percent(take_until(option, '='), name)
        || !decode_percent(option, value))
      return invalid_percent_escape();
    if (!url.options.emplace(name, value).second)
      return invalid_broker_url("has the same option twice");
  }
  return {};
}

bool read_url_authority(std::string_view authority, broker_url& url) {
  const auto at = authority.rfind('@');
  if (at == std::string_view::npos) {
    url.hosts = authority;
    return true;
  }
  url.hosts = authority.substr(at + 1);
  auto login = authority.substr(0, at);
  return decode_percent(take_until(login, ':'), url.user)
         && decode_percent(login, url.password);
}

bool is_control_character(unsigned char c) {
  return c < ' ' || c == 127;
}

bool is_scheme_character(unsigned char c) {
  return std::isalnum(c) != 0 || c == '+';
}

} // namespace

expected<broker_url> broker_url::parse(std::string_view url) {
  const auto end = url.find("://");
  const auto scheme = url.substr(0, end);
  if (end == std::string_view::npos || scheme.empty()
      || !std::ranges::all_of(scheme, is_scheme_character))
    return invalid_broker_url("must begin with a scheme, such as nats://");
  auto query = url.substr(end + 3);
  auto path = take_until(query, '?');
  const auto authority = take_until(path, '/');
  // Part of a password would be taken for the host, which is printed.
  if (url.substr(end + 3 + authority.size()).find('@') != std::string::npos)
    return invalid_broker_url("has an @ after its host; write it as %40, and / "
                              "and ? in a password as %2F and %3F");
  if (std::ranges::any_of(url, is_control_character))
    return invalid_broker_url("has a line break or another control character");
  broker_url parts;
  parts.scheme = in_lower_case(scheme);
  if (!read_url_authority(authority, parts)
      || !decode_percent(path, parts.path))
    return invalid_percent_escape();
  if (parts.hosts.find(' ') != std::string::npos)
    return invalid_broker_url("has a space in its host");
  return read_url_options(query, parts).transform([&parts] { return parts; });
}

expected<void>
broker_url::allow_only(std::initializer_list<std::string_view> known) const {
  const auto is_known = [known](const auto& option) {
    return std::ranges::count(known, option.first) > 0;
  };
  if (std::ranges::all_of(options, is_known))
    return {};
  const auto names = comma_list(known);
  return invalid_broker_url("has an unknown option; " + scheme + ":// takes "
                            + (names.empty() ? "none" : names));
}

std::string broker_url::option(std::string_view name,
                               std::string_view fallback) const {
  const auto found = options.find(name);
  return found == options.end() ? std::string{fallback} : found->second;
}

} // namespace inbox
