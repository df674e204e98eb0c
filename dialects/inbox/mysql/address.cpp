#include "inbox/mysql/address.hpp"

#include <optional>

#include "inbox/values/hex.hpp"
#include "inbox/values/text/lists.hpp"
#include "inbox/values/text/numbers.hpp"

namespace inbox::mysql {

namespace {

constexpr auto form = "with %40 for an @ and %2F for a / in a password, write "
                      "mysql://user:password@host:port/database?setting=value";

constexpr auto default_socket = "/run/mysqld/mysqld.sock";

std::unexpected<failure> unreadable(std::string_view what) {
  return refuse(errc::invalid_setting,
                "the MySQL URL has " + std::string{what} + "; " + form);
}

expected<void> read_login(std::string_view login, address& into) {
  auto user = decode_url_part(take_until(login, ':'));
  auto password = decode_url_part(login);
  if (!user || !password)
    return unreadable("a user or password that cannot be read");
  into.user = std::move(*user);
  into.password = std::move(*password);
  return {};
}

expected<void> read_host(std::string_view text, address& into) {
  if (text.starts_with('[')) { // an IPv6 address holds colons
    text.remove_prefix(1);
    into.host = take_until(text, ']');
    if (!text.empty() && text.front() != ':')
      return unreadable("text after its host's ]");
    text.remove_prefix(text.empty() ? 0 : 1);
  } else {
    into.host = take_until(text, ':');
  }
  if (text.empty())
    return {};
  into.port = parse_number<std::uint16_t>(text).value_or(0);
  if (into.port == 0)
    return unreadable("a port that is not a number");
  return {};
}

expected<void> read_tls(std::string_view value, address& into) {
  if (value != "true" && value != "false" && value != "verify")
    return unreadable("a tls that is not true, false or verify");
  into.plain_text = value == "false";
  into.tls = !into.plain_text;
  into.verify = value == "verify";
  return {};
}

expected<void> read_setting(std::string_view text, address& into) {
  const auto name = take_until(text, '=');
  const auto value = decode_url_part(text);
  if (!value)
    return unreadable("a setting that cannot be read");
  if (name == "socket")
    into.socket = *value;
  else if (name == "password_file")
    into.login.read_from(password_from_file(*value));
  else if (name == "ca")
    into.ca = *value;
  else if (name == "cert")
    into.cert = *value;
  else if (name == "key")
    into.key = *value;
  else if (name == "tls")
    return read_tls(*value, into);
  else if (name == "single_writer" && (*value == "true" || *value == "false"))
    into.single_writer = *value == "true";
  else if (name == "single_writer")
    return unreadable("a single_writer that is neither true nor false");
  else
    return refuse(
      errc::invalid_setting,
      "the MySQL URL has a setting that is not known; there are "
      "socket, tls, ca, cert, key, password_file and single_writer");
  return {};
}

expected<void> read_settings(std::string_view text, address& into) {
  while (!text.empty())
    if (auto read = read_setting(take_until(text, '&'), into); !read)
      return read;
  if (into.cert.empty() && !into.key.empty())
    return refuse(errc::invalid_setting,
                  "the MySQL URL has a key but no cert; add cert=FILE with the "
                  "client certificate");
  into.verify = into.verify || !into.ca.empty();
  into.tls = into.tls || into.verify || !into.cert.empty();
  return {};
}

/// Reads what follows the scheme.
expected<void> read_rest(std::string_view rest, address& into) {
  auto place = take_until(rest, '?');
  const auto settings = rest;
  auto authority = take_until(place, '/');
  // Most likely a second @ or / belongs to a password that is not encoded.
  if (place.find_first_of("@/") != place.npos)
    return unreadable("an @ or a / after its host");
  if (const auto at = authority.find('@'); at != authority.npos) {
    if (auto read = read_login(authority.substr(0, at), into); !read)
      return read;
    authority.remove_prefix(at + 1);
  }
  if (authority.find('@') != authority.npos)
    return unreadable("a second @ before its host");
  auto database = decode_url_part(place);
  if (!database)
    return unreadable("a database's name that cannot be read");
  into.database = std::move(*database);
  return read_host(authority, into).and_then([&] {
    return read_settings(settings, into);
  });
}

} // namespace

expected<address> read_address(std::string_view url) {
  auto rest = url;
  const auto scheme = take_until(rest, ':');
  if ((scheme != "mysql" && scheme != "mariadb") || !rest.starts_with("//"))
    return refuse(errc::unknown_database,
                  "not a MySQL URL; it must start with mysql:// or mariadb://");
  address a;
  if (scheme == "mariadb")
    a.expected_product = product::mariadb;
  rest.remove_prefix(2);
  if (auto read = read_rest(rest, a); !read)
    return std::unexpected(read.error());
  if (a.database.empty())
    return refuse(errc::unknown_database,
                  std::string{"the MySQL URL names no database; "} + form);
  if (a.host.empty() && a.socket.empty())
    a.socket = default_socket;
  a.description = a.socket.empty()
                    ? "mysql at " + a.host + ":" + std::to_string(a.port)
                    : "mysql at a local socket";
  return a;
}

} // namespace inbox::mysql
