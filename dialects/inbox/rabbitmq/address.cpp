#include "inbox/rabbitmq/address.hpp"

#include "inbox/values/text/numbers.hpp"
#include "inbox/values/text/url.hpp"

namespace inbox::rabbitmq {

namespace {

/// @returns -1 unless the text is a number from 0 to 65535.
int to_uint16(std::string_view text) {
  const auto number = parse_number<std::uint16_t>(text);
  return number ? *number : -1;
}

address address_of(const url_parts& url) {
  address made;
  made.tls = url.scheme == "amqps";
  made.host = url.hosts.front().host;
  made.port = url.hosts.front().port.value_or(made.tls ? 5671 : 5672);
  const bool has_login = !url.user.empty() || !url.password.empty();
  made.user = has_login ? url.user : "guest";
  made.password = has_login ? url.password : "guest";
  made.vhost = url.path.empty() ? "/" : url.path;
  made.exchange = url.option("exchange");
  made.heartbeat_seconds = to_uint16(url.option("heartbeat", "30"));
  made.ca_file = url.option("ca_file");
  made.cert_file = url.option("cert_file");
  made.key_file = url.option("key_file", made.cert_file);
  return made;
}

expected<address> checked_address_of(const url_parts& url) {
  auto made = address_of(url);
  if (made.host.empty() || url.hosts.size() > 1)
    return url.invalid("must name one host");
  if (made.heartbeat_seconds < 0)
    return url.invalid("must give heartbeat in seconds, such as heartbeat=30");
  if (made.vhost.size() > max_short_string
      || made.exchange.size() > max_short_string)
    return url.invalid("has a vhost or an exchange of more than 255 bytes");
  if (!made.tls && !(made.ca_file + made.cert_file + made.key_file).empty())
    return url.invalid("has TLS options, so it must begin with amqps://");
  if (made.cert_file.empty() && !made.key_file.empty())
    return url.invalid("has a key_file without a cert_file");
  return made;
}

} // namespace

expected<address> address::parse(std::string_view url) {
  return url_parts::parse(url, "RabbitMQ")
    .and_then([](const url_parts& parts) -> expected<address> {
      if (parts.scheme != "amqp" && parts.scheme != "amqps")
        return parts.invalid("must begin with amqp:// or amqps://");
      return parts
        .allow_only(
          {"exchange", "heartbeat", "ca_file", "cert_file", "key_file"})
        .and_then([&] { return checked_address_of(parts); });
    });
}

std::string address::description() const {
  const host_port server{.host = host,
                         .port = static_cast<std::uint16_t>(port)};
  return "rabbitmq at " + server.to_string();
}

} // namespace inbox::rabbitmq
