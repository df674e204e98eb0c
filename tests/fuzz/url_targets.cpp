#include "inbox/http/endpoint.hpp"
#include "inbox/kafka/configuration.hpp"
#include "inbox/mysql/address.hpp"
#include "inbox/nats/address.hpp"
#include "inbox/postgres/address.hpp"
#include "inbox/rabbitmq/address.hpp"
#include "inbox/redis/address.hpp"
#include "inbox/redis/stream_url.hpp"
#include "inbox/sqlite/location.hpp"
#include "inbox/values/text/url.hpp"

#include "targets.hpp"

namespace inbox::fuzz {

namespace {

/// Parses the input as a URL, as what follows a password, and as the end of a
/// password that the user did not percent-encode.
template <class Parser>
bool run_url(const std::string& scheme, std::string_view input, Parser parse) {
  const std::string password = "S3CRET";
  const std::string text{input};
  const auto login = scheme + "://user:" + password;
  for (const auto& url : {std::string{login}.append("@").append(text),
                          std::string{login}.append(text).append("@host/1")}) {
    const auto parsed = parse(url);
    const auto shown = parsed ? parsed->description : parsed.error().message();
    require(shown.find(password) == std::string::npos
              || text.find(password) != std::string::npos,
            "no message shows the password");
  }
  return parse(text).has_value();
}

bool run_postgres_url(std::string_view input) {
  return run_url("postgres", input, [](const std::string& url) {
    return postgres::read_address(url);
  });
}

bool run_mysql_url(std::string_view input) {
  return run_url("mysql", input, [](const std::string& url) {
    auto parsed = mysql::read_address(url);
    require(!parsed || (parsed->port != 0 && !parsed->database.empty()),
            "an address has a port and a database");
    return parsed;
  });
}

bool run_redis_url(std::string_view input) {
  return run_url("redis", input, [](const std::string& url) {
    return redis::read_address(url);
  });
}

bool run_stream_url(std::string_view input) {
  return run_url("redis", input, [](const std::string& url) {
    return redis::read_stream_url(url).transform(
      [](const redis::stream_url& parsed) { return parsed.server; });
  });
}

struct shown_address {
  std::string description;
};

bool run_nats_url(std::string_view input) {
  return run_url("nats", input, nats::read_address);
}

bool run_amqp_url(std::string_view input) {
  return run_url("amqp", input, [](const std::string& url) {
    return rabbitmq::address::parse(url).transform([](const auto& parsed) {
      return shown_address{.description = parsed.description()};
    });
  });
}

bool run_kafka_url(std::string_view input) {
  return run_url("kafka", input, [](const std::string& url) {
    return kafka::configuration::parse(url).transform([](const auto& parsed) {
      return shown_address{.description = parsed.description()};
    });
  });
}

bool run_http_url(std::string_view input) {
  return run_url("https", input, [](const std::string& url) {
    return http::endpoint::parse(url, {}).transform([](const auto& parsed) {
      return shown_address{.description = parsed.origin};
    });
  });
}

bool run_sqlite_url(std::string_view input) {
  const auto parsed = sqlite::parse_location(input);
  require(!parsed || (!parsed->name.empty() && input.ends_with(parsed->name)),
          "the file name is the end of the URL");
  return parsed.has_value();
}

bool run_host_port(std::string_view input) {
  const auto parsed = host_port::parse(input);
  if (!parsed)
    return false;
  const auto again = host_port::parse(parsed->to_string());
  require(again && again->host == parsed->host && again->port == parsed->port,
          "a printed address reads back");
  return true;
}

} // namespace

targets url_targets() {
  return {
    {.name = "host_port",
     .run = run_host_port,
     .seeds = {"db:5432", "[::1]:1"}},
    {.name = "postgres_url",
     .run = run_postgres_url,
     .seeds = {"postgres://u:p%40@a:5432,[::1]:5433/db?sslmode=require",
               "postgresql:///db?host=/tmp"}},
    {.name = "mysql_url",
     .run = run_mysql_url,
     .seeds = {"mysql://u:p%40@[::1]:3306/db?tls=true",
               "mariadb://u@/db?socket=/tmp/s"}},
    {.name = "redis_url",
     .run = run_redis_url,
     .seeds = {"redis://u:p%40@[::1]:6379/0", "redis:?socket=/tmp/s"}},
    {.name = "stream_url",
     .run = run_stream_url,
     .seeds = {"redis://u:p%40@[::1]:6379/2?max_length=9",
               "redis:?socket=/tmp/s&create_streams=false"}},
    {.name = "nats_url",
     .run = run_nats_url,
     .seeds = {"natss://u:p%40@a:4222,[::1]:4223?ca_file=c"}},
    {.name = "amqp_url",
     .run = run_amqp_url,
     .seeds = {"amqp://u:p%40@[::1]:5672/%2f?exchange=e&heartbeat=5"}},
    {.name = "kafka_url",
     .run = run_kafka_url,
     .seeds = {"kafka://a:9092,b:9092?client.id=c@d"}},
    {.name = "http_url",
     .run = run_http_url,
     .seeds
     = {"https://u:p%40@[::1]:8443/a?b=c",
        "https://a/b#token=t&secret=whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"}},
    {.name = "sqlite_url",
     .run = run_sqlite_url,
     .seeds = {"sqlite:///a/b.db", "file:a?mode=memory", ":memory:"}}};
}

} // namespace inbox::fuzz
