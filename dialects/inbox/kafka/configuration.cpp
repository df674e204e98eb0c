#include "inbox/kafka/configuration.hpp"

#include <algorithm>
#include <array>

#include "inbox/values/text/url.hpp"

namespace inbox::kafka {

namespace {

using namespace std::string_view_literals;

/// The transport's guarantees depend on these, under any of their names.
constexpr std::array fixed_properties{"acks"sv,
                                      "auto.commit.enable"sv,
                                      "bootstrap.servers"sv,
                                      "delivery.report.only.error"sv,
                                      "delivery.timeout.ms"sv,
                                      "enable.auto.commit"sv,
                                      "enable.idempotence"sv,
                                      "enable.partition.eof"sv,
                                      "group.id"sv,
                                      "message.timeout.ms"sv,
                                      "metadata.broker.list"sv,
                                      "partition.assignment.strategy"sv,
                                      "request.required.acks"sv,
                                      "security.protocol"sv,
                                      "transactional.id"sv};

std::unexpected<failure> invalid_url(const std::string& why) {
  return refuse(errc::invalid_setting, "the Kafka URL " + why);
}

std::string property_of(const std::string& option) {
  static const property_map aliases{{"mechanism", "sasl.mechanisms"},
                                    {"sasl.mechanism", "sasl.mechanisms"},
                                    {"ca_file", "ssl.ca.location"},
                                    {"cert_file", "ssl.certificate.location"},
                                    {"key_file", "ssl.key.location"}};
  if (const auto found = aliases.find(option); found != aliases.end())
    return found->second;
  return option;
}

expected<void> check_option(std::string_view property, bool tls) {
  // librdkafka accepts a topic's properties with this prefix too.
  if (property.starts_with("topic."))
    property.remove_prefix("topic."sv.size());
  if (std::ranges::count(fixed_properties, property) > 0)
    return invalid_url("cannot set " + std::string{property}
                       + ", which the transport sets itself");
  if (!tls && property.starts_with("ssl."))
    return invalid_url("has TLS options, so it must begin with kafkas://");
  return {};
}

void add_login(const url_parts& url, bool tls, property_map& properties) {
  if (!url.user.empty() || !url.password.empty()) {
    properties["sasl.username"] = url.user;
    properties["sasl.password"] = url.password;
  }
  if (properties.contains("sasl.username"))
    properties.emplace("sasl.mechanisms", "PLAIN");
  const bool sasl = properties.contains("sasl.mechanisms");
  properties["security.protocol"] = std::string{sasl ? "sasl_" : ""}
                                    + (tls ? "ssl" : "plaintext");
  // Before version 2.0, librdkafka does not check host names by default.
  if (tls)
    properties.emplace("ssl.endpoint.identification.algorithm", "https");
}

expected<property_map> properties_of(const url_parts& url) {
  if (url.scheme != "kafka" && url.scheme != "kafkas")
    return invalid_url("must begin with kafka:// or kafkas://");
  const auto servers = url.host_list();
  if (servers.empty() || !url.path.empty())
    return invalid_url("must name hosts and no path: kafka://a:9092,b:9092");
  const bool tls = url.scheme == "kafkas";
  property_map properties{{"bootstrap.servers", servers}};
  for (const auto& [option, value] : url.options) {
    const auto property = property_of(option);
    if (auto allowed = check_option(property, tls); !allowed)
      return std::unexpected{allowed.error()};
    if (property == "group.protocol" && value != "classic")
      return invalid_url(
        "cannot set group.protocol, because ingest needs the classic protocol");
    properties[property] = value;
  }
  add_login(url, tls, properties);
  return properties;
}

/// librdkafka's own error text is not used, because it repeats the value.
expected<void> set_all(rd_kafka_conf_t* conf, const property_map& properties) {
  for (const auto& [name, value] : properties) {
    std::array<char, 64> ignored{};
    const auto result = rd_kafka_conf_set(conf, name.c_str(), value.c_str(),
                                          ignored.data(), ignored.size());
    if (result == RD_KAFKA_CONF_UNKNOWN)
      return invalid_url("has an unknown option; it takes mechanism, ca_file, "
                         "cert_file, key_file and librdkafka's properties");
    if (result != RD_KAFKA_CONF_OK)
      return invalid_url("has a value that librdkafka refuses for " + name);
  }
  return {};
}

} // namespace

expected<configuration> configuration::parse(std::string_view url) {
  auto properties = url_parts::parse(url, "Kafka").and_then(properties_of);
  if (!properties)
    return std::unexpected{properties.error()};
  configuration parsed;
  parsed.properties_ = std::move(*properties);
  return parsed.make_conf({}).transform(
    [&](const conf_ptr&) { return parsed; });
}

expected<conf_ptr>
configuration::make_conf(const property_map& defaults) const {
  conf_ptr conf{rd_kafka_conf_new()};
  // The caller reports outages, so librdkafka must not log them too.
  if (!properties_.contains("debug"))
    rd_kafka_conf_set_log_cb(conf.get(), nullptr);
  const property_map common{{"client.id", "libinbox"},
                            {"socket.keepalive.enable", "true"},
                            {"socket.nagle.disable", "true"}};
  return set_all(conf.get(), common)
    .and_then([&] { return set_all(conf.get(), defaults); })
    .and_then([&] { return set_all(conf.get(), properties_); })
    .transform([&] { return std::move(conf); });
}

bool configuration::take_start_at_end() {
  bool at_end = false;
  for (const auto* name : {"auto.offset.reset", "topic.auto.offset.reset"})
    if (const auto found = properties_.find(name);
        found != properties_.end()
        && (found->second == "latest" || found->second == "largest"
            || found->second == "end")) {
      properties_.erase(found);
      at_end = true;
    }
  return at_end;
}

std::string configuration::description() const {
  return "kafka at " + properties_.at("bootstrap.servers");
}

bool is_topic_name(std::string_view name) {
  constexpr auto allowed
    = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-"sv;
  return !name.empty() && name.size() <= 249 && name != "." && name != ".."
         && name.find_first_not_of(allowed) == std::string_view::npos;
}

} // namespace inbox::kafka
