#include "inbox/values/text/url.hpp"

#include <algorithm>
#include <format>

#include "inbox/values/hex.hpp"
#include "inbox/values/text/letter_case.hpp"
#include "inbox/values/text/lists.hpp"
#include "inbox/values/text/numbers.hpp"

namespace inbox {

namespace {

/// The usual cause of these problems is a password that was not escaped.
std::unexpected<failure> malformed_url(const url_parts& url,
                                       std::string_view problem) {
  return url.invalid(std::format("has {}; in a password or a path, write @ as "
                                 "%40, / as %2F, ? as %3F and % as %25",
                                 problem));
}

expected<void> decode_into(std::string_view text, std::string& part,
                           const url_parts& url) {
  auto decoded = decode_url_part(text);
  if (!decoded)
    return malformed_url(url, "an invalid percent escape");
  part = std::move(*decoded);
  return {};
}

/// An @ in a path or an option's name shows that a password has a / or a ?.
/// Its beginning would be taken for the host, which is printed.
expected<void> decode_after_host(std::string_view text, std::string& part,
                                 const url_parts& url) {
  if (text.contains('@'))
    return malformed_url(url, "an @ after its host");
  return decode_into(text, part, url);
}

expected<void> read_url_options(std::string_view query, url_parts& url) {
  while (!query.empty()) {
    auto option = take_until(query, '&');
    std::string name;
    std::string value;
    if (auto read = decode_after_host(take_until(option, '='), name, url);
        !read)
      return read;
    if (auto read = decode_into(option, value, url); !read)
      return read;
    if (!url.options.emplace(name, value).second)
      return url.invalid("has the same option twice; remove one");
  }
  return {};
}

expected<void> read_url_hosts(std::string_view list, url_parts& url) {
  for (const auto text : split_at(list, ',')) {
    auto server = host_port::parse(text);
    if (!server || server->port == 0 || text.contains(' ')
        || (server->host.contains(':') && !text.starts_with('[')))
      return malformed_url(url, "an invalid host, or a port that is not a "
                                "number from 1 to 65535");
    url.hosts.push_back(std::move(*server));
  }
  return {};
}

expected<void> read_url_authority(std::string_view authority, url_parts& url) {
  const auto at = authority.rfind('@');
  if (at == std::string_view::npos)
    return read_url_hosts(authority, url);
  auto login = authority.substr(0, at);
  return decode_into(take_until(login, ':'), url.user, url)
    .and_then([&] { return decode_into(login, url.password, url); })
    .and_then([&] { return read_url_hosts(authority.substr(at + 1), url); });
}

bool is_control_character(unsigned char c) {
  return c < ' ' || c == 127;
}

} // namespace

std::optional<host_port> host_port::parse(std::string_view text) {
  host_port parsed;
  if (const auto colon = text.rfind(':');
      colon != std::string_view::npos && !text.ends_with(']')) {
    parsed.port = parse_number<std::uint16_t>(text.substr(colon + 1));
    if (!parsed.port)
      return std::nullopt;
    text = text.substr(0, colon);
  }
  if (text.starts_with('[') && text.ends_with(']'))
    text = text.substr(1, text.size() - 2);
  if (text.contains('[') || text.contains(']'))
    return std::nullopt;
  parsed.host = text;
  return parsed;
}

std::string host_port::to_string() const {
  const auto name = host.contains(':') ? std::format("[{}]", host) : host;
  return port ? std::format("{}:{}", name, *port) : name;
}

std::string_view url_scheme(std::string_view url) {
  const auto end = url.find_first_not_of(
    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789+-.");
  return url.substr(0, end < url.size() && url[end] == ':' ? end : 0);
}

expected<url_parts> url_parts::parse(std::string_view url,
                                     std::string_view product) {
  url_parts parts;
  parts.product = product;
  parts.scheme = in_lower_case(url_scheme(url));
  auto query = url.substr(parts.scheme.size());
  if (parts.scheme.empty()
      || !(query.starts_with("://") || query.starts_with(":?")))
    return parts.invalid("must begin with its scheme and ://");
  if (std::ranges::any_of(url, is_control_character))
    return parts.invalid("has a line break or another control character; "
                         "remove it");
  query.remove_prefix(query.starts_with("://") ? 3 : 1);
  auto path = take_until(query, '?');
  const auto authority = take_until(path, '/');
  return decode_after_host(path, parts.path, parts)
    .and_then([&] { return read_url_options(query, parts); })
    .and_then([&] { return read_url_authority(authority, parts); })
    .transform([&] { return std::move(parts); });
}

std::string url_parts::host_list() const {
  std::string list;
  for (const auto& server : hosts)
    list.append(list.empty() ? "" : ",").append(server.to_string());
  return list;
}

expected<void>
url_parts::allow_only(std::initializer_list<std::string_view> known) const {
  const auto is_known = [known](const auto& option) {
    return std::ranges::contains(known, option.first);
  };
  if (std::ranges::all_of(options, is_known))
    return {};
  return invalid(std::format("has an unknown option; {}:// takes {}", scheme,
                             comma_list(known)));
}

std::string url_parts::option(std::string_view name,
                              std::string_view fallback) const {
  const auto found = options.find(name);
  return found == options.end() ? std::string{fallback} : found->second;
}

std::unexpected<failure> url_parts::invalid(std::string_view problem) const {
  return refuse(errc::invalid_setting,
                std::format("the {} URL {}", product, problem));
}

} // namespace inbox
