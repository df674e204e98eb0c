#include "inbox/rabbitmq/address.hpp"

#include "inbox/transport/broker_url.hpp"
#include "inbox/values/text/numbers.hpp"

namespace inbox::rabbitmq {

namespace {

std::unexpected<failure> invalid_url(const std::string& why) {
  return refuse(errc::invalid_setting, "the RabbitMQ URL " + why);
}

/// @returns -1 unless the text is a number from 0 to 65535.
int to_uint16(std::string_view text) {
  const auto number = parse_number<std::uint16_t>(text);
  return number ? *number : -1;
}

void read_host(std::string_view text, address& into) {
  into.port = into.tls ? 5671 : 5672;
  const auto colon = text.rfind(':');
  if (colon != std::string_view::npos && !text.ends_with(']')) {
    into.port = to_uint16(text.substr(colon + 1));
    text = text.substr(0, colon);
  }
  if (text.starts_with('[') && text.ends_with(']'))
    text = text.substr(1, text.size() - 2);
  into.host = text;
}

address address_of(const broker_url& url) {
  address made;
  made.tls = url.scheme == "amqps";
  read_host(url.hosts, made);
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

expected<address> checked(address made) {
  if (made.host.empty() || made.host.find(',') != std::string::npos
      || made.port <= 0)
    return invalid_url("must name one host, and a port from 1 to 65535 if any");
  if (made.heartbeat_seconds < 0)
    return invalid_url("must give heartbeat in seconds, such as heartbeat=30");
  if (made.vhost.size() > max_short_string
      || made.exchange.size() > max_short_string)
    return invalid_url("has a vhost or an exchange of more than 255 bytes");
  if (!made.tls && !(made.ca_file + made.cert_file + made.key_file).empty())
    return invalid_url("has TLS options, so it must begin with amqps://");
  if (made.cert_file.empty() && !made.key_file.empty())
    return invalid_url("has a key_file without a cert_file");
  return made;
}

} // namespace

expected<address> address::parse(std::string_view url) {
  return broker_url::parse(url).and_then(
    [](const broker_url& parts) -> expected<address> {
      if (parts.scheme != "amqp" && parts.scheme != "amqps")
        return invalid_url("must begin with amqp:// or amqps://");
      return parts
        .allow_only(
          {"exchange", "heartbeat", "ca_file", "cert_file", "key_file"})
        .and_then([&] { return checked(address_of(parts)); });
    });
}

std::string address::description() const {
  const bool is_ipv6 = host.find(':') != std::string::npos;
  return "rabbitmq at " + (is_ipv6 ? "[" + host + "]" : host) + ":"
         + std::to_string(port);
}

} // namespace inbox::rabbitmq
