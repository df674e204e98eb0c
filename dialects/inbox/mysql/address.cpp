#include "inbox/mysql/address.hpp"

#include "inbox/values/text/url.hpp"

namespace inbox::mysql {

namespace {

constexpr auto form = "with %40 for an @ and %2F for a / in a password, write "
                      "mysql://user:password@host:port/database?setting=value";

constexpr auto default_socket = "/run/mysqld/mysqld.sock";

expected<void> read_tls(const url_parts& url, address& into) {
  const auto tls = url.option("tls");
  if (url.options.contains("tls") && tls != "true" && tls != "false"
      && tls != "verify")
    return url.invalid("has a tls that is not true, false or verify");
  into.ca = url.option("ca");
  into.cert = url.option("cert");
  into.key = url.option("key");
  if (into.cert.empty() && !into.key.empty())
    return url.invalid(
      "has a key but no cert; add cert=FILE with the client certificate");
  into.plain_text = tls == "false";
  into.verify = tls == "verify" || !into.ca.empty();
  into.tls = tls == "true" || into.verify || !into.cert.empty();
  return {};
}

expected<void> read_settings(const url_parts& url, address& into) {
  const auto single_writer = url.option("single_writer", "false");
  if (single_writer != "true" && single_writer != "false")
    return url.invalid("has a single_writer that is neither true nor false");
  into.single_writer = single_writer == "true";
  if (url.options.contains("password_file"))
    into.login.read_from(password_from_file(url.option("password_file")));
  return url
    .allow_only(
      {"socket", "tls", "ca", "cert", "key", "password_file", "single_writer"})
    .and_then([&] { return read_tls(url, into); });
}

expected<address> address_of(const url_parts& url) {
  if (url.hosts.size() > 1)
    return url.invalid("has several hosts; name one");
  if (url.path.empty())
    return refuse(errc::unknown_database,
                  std::string{"the MySQL URL names no database; "} + form);
  address a;
  if (url.scheme == "mariadb")
    a.expected_product = product::mariadb;
  a.user = url.user;
  a.password = url.password;
  a.host = url.hosts.front().host;
  a.port = url.hosts.front().port.value_or(a.port);
  a.database = url.path;
  a.socket = url.option("socket");
  if (a.host.empty() && a.socket.empty())
    a.socket = default_socket;
  a.description = a.socket.empty()
                    ? "mysql at " + a.host + ":" + std::to_string(a.port)
                    : "mysql at a local socket";
  return read_settings(url, a).transform([&a] { return std::move(a); });
}

} // namespace

expected<address> read_address(std::string_view url) {
  if (!url.starts_with("mysql://") && !url.starts_with("mariadb://"))
    return refuse(errc::unknown_database,
                  "not a MySQL URL; it must start with mysql:// or mariadb://");
  return url_parts::parse(url, "MySQL").and_then(address_of);
}

} // namespace inbox::mysql
