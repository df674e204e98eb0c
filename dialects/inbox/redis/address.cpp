#include "inbox/redis/address.hpp"

#include <algorithm>
#include <optional>

#include "inbox/redis/tls.hpp"
#include "inbox/values/hex.hpp"
#include "inbox/values/text/numbers.hpp"

namespace inbox::redis {

namespace {

std::unexpected<failure> unreadable(std::string_view what) {
  return refuse(errc::unknown_database,
                "the Redis URL has " + std::string{what}
                  + "; write redis://user:password@host:port or "
                    "redis:?socket=/path, with %40 for an @ and %2F for a / in "
                    "a password");
}

/// A text in two, without the mark between them.
struct halves {
  std::string_view before;
  std::optional<std::string_view> after; ///< nothing without a mark
};

halves split(std::string_view text, char mark) {
  const auto at = text.find(mark);
  if (at == text.npos)
    return {text, std::nullopt};
  return {text.substr(0, at), text.substr(at + 1)};
}

expected<void> read_login(std::string_view text, address& into) {
  const auto [user, password] = split(text, ':');
  auto plain_user = decode_url_part(user);
  auto plain_password = decode_url_part(password.value_or(""));
  if (!plain_user || !plain_password)
    return unreadable("a user or a password that cannot be read");
  into.user = std::move(*plain_user);
  into.password = std::move(*plain_password);
  return {};
}

/// An IPv6 address stands in brackets, since it has colons itself.
expected<void> read_host(std::string_view text, address& into) {
  auto [host, port] = split(text, ':');
  if (text.starts_with('[')) {
    const auto [v6, behind] = split(text.substr(1), ']');
    if (!behind || (!behind->empty() && behind->front() != ':'))
      return unreadable("a [ without a matching ]");
    host = v6;
    port = split(*behind, ':').after;
  }
  into.host = host;
  if (!port)
    return {};
  const auto number = parse_number<std::uint16_t>(*port);
  if (!number || *number == 0)
    return unreadable("a port that is not a number");
  into.port = *number;
  return {};
}

/// Reads what stands between the slashes and the settings.
expected<void> read_place(std::string_view text, address& into) {
  const auto [server, database] = split(text, '/');
  if (!database.value_or("").empty() && !parse_number<std::uint32_t>(*database))
    return unreadable("text after its host that is not a number");
  into.database
    = parse_number<std::uint32_t>(database.value_or("")).value_or(0);
  const auto [login, host] = split(server, '@');
  if (!host)
    return read_host(server, into);
  if (host->find('@') != host->npos)
    return unreadable("a second @");
  return read_login(login, into).and_then([&, at = *host] {
    return read_host(at, into);
  });
}

std::string* path_option(std::string_view name, address& server) {
  return name == "socket"      ? &server.socket
         : name == "ca_file"   ? &server.ca_file
         : name == "cert_file" ? &server.cert_file
         : name == "key_file"  ? &server.key_file
                               : nullptr;
}

expected<void> read_paths(std::optional<std::string_view> query,
                          bool has_other_options, address& into) {
  for (; query; query = split(*query, '&').after) {
    const auto [name, value] = split(split(*query, '&').before, '=');
    auto* target = path_option(decode_url_part(name).value_or(""), into);
    auto path = decode_url_part(value.value_or("")).value_or("");
    if (target && !path.empty())
      *target = std::move(path);
    else if (!has_other_options)
      return unreadable("a setting other than the path of a socket, ca_file, "
                        "cert_file or key_file");
  }
  if (!into.socket.empty())
    into.host.clear();
  return {};
}

expected<void> check_tls_options(const address& server) {
  if (server.cert_file.empty() != server.key_file.empty())
    return refuse(
      errc::unknown_database,
      "the Redis URL needs both cert_file and key_file, or neither");
  if (!server.uses_tls && !(server.ca_file + server.cert_file).empty())
    return refuse(errc::unknown_database,
                  "the Redis URL names a certificate, but redis:// does not "
                  "use TLS; write rediss://");
  if (server.uses_tls && !server.socket.empty())
    return refuse(errc::unknown_database,
                  "Redis has no TLS on a local socket; write redis://");
  return server.uses_tls ? tls_channel::check_support() : expected<void>{};
}

} // namespace

expected<address> read_address(std::string_view url, bool has_other_options) {
  const auto [scheme, rest] = split(url, ':');
  if ((scheme != "redis" && scheme != "rediss") || !rest)
    return refuse(errc::unknown_database,
                  "not a Redis URL; it must start with redis:// or rediss://");
  auto [place, setting] = split(*rest, '?');
  if (place.starts_with("//"))
    place.remove_prefix(2);
  else if (!place.empty())
    return unreadable("no // before its host");
  address a;
  a.uses_tls = scheme == "rediss";
  if (auto read = read_place(place, a); !read)
    return std::unexpected(read.error());
  if (auto read = read_paths(setting, has_other_options, a); !read)
    return std::unexpected(read.error());
  if (a.host.empty() && a.socket.empty())
    return unreadable("no host");
  a.description = a.socket.empty()
                    ? "redis at " + a.host + ":" + std::to_string(a.port)
                    : "redis at a local socket";
  return check_tls_options(a).transform([&a] { return std::move(a); });
}

} // namespace inbox::redis
