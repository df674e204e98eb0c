#include "commands/outbox_broker.hpp"

#include "inbox/table/outbox_tables.hpp"
#include "inbox/transports/by_url.hpp"

#include <format>
#include <ranges>

namespace inboxctl {

namespace {

/// The topics of Debezium's table depend on its rows.
std::vector<std::string> known_topics(const inbox::record_settings& outbox) {
  const auto& records = outbox.records.queue;
  if (inbox::is_debezium_outbox(records.description))
    return {};
  return {inbox::topic_for(outbox.relay.settings.topic, records.name)};
}

/// Most sinks name themselves in their errors.
std::string naming_broker(const std::string& broker, const std::string& error) {
  return error.find(broker) == std::string::npos ? broker + ": " + error
                                                 : error;
}

std::string broker_advice(inbox::errc code) {
  if (code == inbox::errc::no_route)
    return "create the topic on the broker (on NATS, a stream for the "
           "subject; on RabbitMQ, the queue or exchange), or set topic in the "
           "configuration";
  if (code == inbox::errc::login_refused)
    return "check the user and the password in url";
  return "check url, and that the broker is running";
}

} // namespace

inbox::expected<inbox::shared_sink>
make_outbox_sink(const inbox::record_settings& outbox) {
  inbox::sink_settings settings{.secrets = outbox.relay.secrets};
  if (outbox.relay.timeout > inbox::duration::zero())
    settings.timeout = outbox.relay.timeout.value_or(settings.timeout);
  return inbox::make_sink(outbox.relay.url, settings)
    .transform_error([&outbox](const inbox::failure& why) {
      return inbox::failure{
        why.code(), std::format("{}: [outbox.{}] {}", outbox.records.where,
                                outbox.records.queue.name, why.message())};
    });
}

inbox::finding check_outbox_broker(const inbox::record_settings& outbox) {
  using level = inbox::finding::level;
  const auto sink = make_outbox_sink(outbox);
  if (!sink)
    return {
      .check = "broker", .how = level::fault, .text = sink.error().message()};
  const auto broker = (*sink)->description();
  if (const auto reached = (*sink)->check(known_topics(outbox)); !reached)
    return {.check = "broker",
            .how = level::fault,
            .text = naming_broker(broker, reached.error().message()),
            .fix = broker_advice(reached.error().code())};
  if (const auto risks = (*sink)->find_risks(known_topics(outbox));
      !risks.empty())
    return {
      .check = "broker",
      .how = level::advice,
      .text = std::format("{}: {}", broker,
                          risks | std::views::join_with(std::string_view{"; "})
                            | std::ranges::to<std::string>())};
  return {
    .check = "broker", .how = level::fine, .text = broker + " is reachable"};
}

} // namespace inboxctl
