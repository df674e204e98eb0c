#include "inbox/redis/address.hpp"

#include "inbox/redis/tls.hpp"
#include "inbox/values/text/numbers.hpp"

namespace inbox::redis {

namespace {

expected<void> read_place(const url_parts& url, address& into) {
  const auto database = parse_number<std::uint32_t>(url.path);
  if (!url.path.empty() && !database)
    return url.invalid("has a path that is not the number of a database");
  into.database = database.value_or(0);
  into.socket = url.option("socket");
  into.host = into.socket.empty() ? url.hosts.front().host : "";
  into.port = url.hosts.front().port.value_or(into.port);
  if (url.hosts.size() > 1 || (into.host.empty() && into.socket.empty()))
    return url.invalid("must name one host or a socket; write "
                       "redis://user:password@host:port or "
                       "redis:?socket=/path");
  into.description = into.socket.empty() ? "redis at " + into.host + ":"
                                             + std::to_string(into.port)
                                         : "redis at a local socket";
  return {};
}

expected<void> read_tls_options(const url_parts& url, address& into) {
  into.uses_tls = url.scheme == "rediss";
  into.ca_file = url.option("ca_file");
  into.cert_file = url.option("cert_file");
  into.key_file = url.option("key_file");
  if (into.cert_file.empty() != into.key_file.empty())
    return url.invalid("needs both cert_file and key_file, or neither");
  if (!into.uses_tls && !(into.ca_file + into.cert_file).empty())
    return url.invalid(
      "names a certificate, but redis:// does not use TLS; write rediss://");
  if (into.uses_tls && !into.socket.empty())
    return url.invalid("names a socket, which has no TLS; write redis://");
  return into.uses_tls ? tls_channel::check_support() : expected<void>{};
}

expected<address> pubsub_address_of(const url_parts& url) {
  for (const auto& [name, path] : url.options)
    if (path.empty())
      return url.invalid("has an option without a value; remove it");
  return url.allow_only({"socket", "ca_file", "cert_file", "key_file"})
    .and_then([&url] { return address_of(url); });
}

} // namespace

expected<address> address_of(const url_parts& url) {
  if (url.scheme != "redis" && url.scheme != "rediss")
    return url.invalid("must begin with redis:// or rediss://");
  address a;
  a.user = url.user;
  a.password = url.password;
  return read_place(url, a)
    .and_then([&] { return read_tls_options(url, a); })
    .transform([&a] { return std::move(a); });
}

expected<address> read_address(std::string_view url) {
  return url_parts::parse(url, "Redis")
    .and_then(pubsub_address_of)
    .transform_error([](const failure& why) {
      return failure{errc::unknown_database, why.message()};
    });
}

} // namespace inbox::redis
