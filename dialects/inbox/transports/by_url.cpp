#include "inbox/transports/by_url.hpp"

#include <algorithm>
#include <array>

#include "inbox/values/text/letter_case.hpp"
#include "inbox/values/text/url.hpp"

#ifdef INBOX_WITH_REDIS
#include "inbox/redis/transport.hpp"
#endif
#ifdef INBOX_WITH_NATS
#include "inbox/nats/transport.hpp"
#endif
#ifdef INBOX_WITH_RABBITMQ
#include "inbox/rabbitmq/transport.hpp"
#endif
#ifdef INBOX_WITH_KAFKA
#include "inbox/kafka/transport.hpp"
#endif
#ifdef INBOX_WITH_HTTP
#include "inbox/http/transport.hpp"
#endif

namespace inbox {

namespace {

/// Both functions are null in a transport that was not built.
struct transport {
  std::string_view scheme; ///< with an "s" appended it asks for TLS
  std::string_view option; ///< the CMake option that builds it
  expected<shared_sink> (*sink)(std::string_view, const sink_settings&)
    = nullptr;
  expected<shared_source> (*source)(std::string_view, const source_settings&)
    = nullptr;
};

constexpr std::array transports{
  transport{
    .scheme = "redis",
    .option = "INBOX_REDIS",
#ifdef INBOX_WITH_REDIS
    .sink = redis::make_sink,
    .source = redis::make_source,
#endif
  },
  transport{
    .scheme = "nats",
    .option = "INBOX_NATS",
#ifdef INBOX_WITH_NATS
    .sink = nats::make_sink,
    .source = nats::make_source,
#endif
  },
  transport{
    .scheme = "amqp",
    .option = "INBOX_RABBITMQ",
#ifdef INBOX_WITH_RABBITMQ
    .sink = rabbitmq::make_sink,
    .source = rabbitmq::make_source,
#endif
  },
  transport{
    .scheme = "kafka",
    .option = "INBOX_KAFKA",
#ifdef INBOX_WITH_KAFKA
    .sink = kafka::make_sink,
    .source = kafka::make_source,
#endif
  },
  transport{
    .scheme = "http",
    .option = "INBOX_HTTP",
#ifdef INBOX_WITH_HTTP
    .sink = http::make_sink,
#endif
  },
};

expected<const transport*> find_transport(std::string_view url) {
  const auto scheme = in_lower_case(url_scheme(url));
  const auto* found = std::ranges::find_if(transports, [&](const auto& known) {
    return scheme == known.scheme || scheme == std::string{known.scheme} + "s";
  });
  if (found == transports.end())
    return refuse(errc::invalid_setting,
                  "the broker's URL must begin with redis://, nats://, "
                  "amqp://, kafka:// or http://, or one of these with an s "
                  "for TLS, as in nats://localhost:4222");
  if (!found->sink)
    return refuse(errc::invalid_setting,
                  "this build has no transport for " + scheme
                    + "://; build libinbox with -D" + std::string{found->option}
                    + "=ON");
  return found;
}

} // namespace

expected<shared_sink> make_sink(std::string_view url,
                                const sink_settings& settings) {
  return find_transport(url).and_then(
    [&](const transport* found) { return found->sink(url, settings); });
}

expected<shared_source> make_source(std::string_view url,
                                    const source_settings& settings) {
  return find_transport(url).and_then(
    [&](const transport* found) -> expected<shared_source> {
      if (!found->source)
        return refuse(errc::invalid_setting,
                      "messages cannot be read from an HTTP URL; use redis://, "
                      "nats://, amqp:// or kafka://");
      return found->source(url, settings);
    });
}

} // namespace inbox
