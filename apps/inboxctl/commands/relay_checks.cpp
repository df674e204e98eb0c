#include "commands/relay_checks.hpp"

#include <algorithm>
#include <cctype>
#include <format>

#include "commands/outbox_broker.hpp"
#include "commands/relaying.hpp"
#include "program/find.hpp"

namespace inboxctl {

using inbox::column_role;
using inbox::errc;
using inbox::expected;
using inbox::record_settings;

namespace {

auto refused_outbox(const record_settings& of, const std::string& why,
                    errc code = errc::invalid_setting) {
  return inbox::refuse(code, std::format("{}: [outbox.{}] {}", of.records.where,
                                         of.records.queue.name, why));
}

expected<void> check_form(const inbox::dialect& speaks,
                          const record_settings& of) {
  const auto built = speaks.build(of.records.queue);
  if (built)
    return {};
  if (built.error().code() != errc::unsupported_form)
    return std::unexpected{built.error()};
  return refused_outbox(
    of,
    std::format("relay holds a record while it sends it, and {} has no row "
                "locks; name a locked_until column in [outbox.{}.columns]",
                speaks.name(), of.records.queue.name),
    errc::unsupported_form);
}

/// A name as it stands in the heading of a section.
std::string in_heading(const std::string& name) {
  const auto is_bare = [](unsigned char c) {
    return std::isalnum(c) != 0 || c == '_' || c == '-';
  };
  return std::ranges::all_of(name, is_bare) ? name : "\"" + name + "\"";
}

/// Each row's group is the message's name, which a queue has to read.
expected<void> check_group(const inbox::configuration& config,
                           const std::string& name,
                           const inbox::subscription& to) {
  const auto& table = to.description.name();
  const auto reads = [&](const inbox::queue_settings& q) {
    return q.queue.description.name() == table && q.queue.group() == name;
  };
  if (!to.description.has(column_role::group)
      || std::ranges::any_of(config.queues, reads))
    return {};
  return inbox::refuse(
    errc::invalid_setting,
    std::format("{0}: [routes] \"{1}\" becomes the group \"{1}\" of {2}, which "
                "no queue reads; add [queue.{3}], or set group = \"{1}\" in "
                "[queue.{4}]",
                config.file, name, table.qualified(), in_heading(name),
                in_heading(to.name)));
}

/// Where the records go that no program sends.
expected<void> check_route(const workspace& work, const record_settings& of) {
  const auto& name = of.records.queue.name;
  const auto* to = work.config.find_route(name);
  if (to
      && (inbox::is_debezium_outbox(of.records.queue.description)
          || !of.relay.settings.topic.empty()))
    return refused_outbox(of, "its messages go to topics, which [routes] "
                              "cannot lead to a queue; set url or exec");
  if (!to)
    return refused_outbox(
      of, std::format(
            "the records have no destination; set url to a broker or exec to a "
            "program, or add a line \"{}\" = \"QUEUE\" to [routes]",
            name));
  if (of.until_handled && !to->queue.description.has(column_role::headers))
    return refused_outbox(
      of,
      std::format(
        "the queue \"{}\" has no headers column, so a handler cannot identify "
        "a message's record; name one, or set processed = \"when_sent\"",
        to->queue.name));
  return check_group(work.config, name, to->queue);
}

expected<void> check_program(const workspace& work, const record_settings& of) {
  const auto found = find_program(of.records.exec, work.config.folder());
  if (found)
    return {};
  auto why = found.error();
  return std::unexpected(std::move(why).in_subscription(of.records.queue.name));
}

} // namespace

bool has_destination(const workspace& work, const record_settings& of) {
  return !of.relay.url.empty() || !of.records.exec.empty()
         || work.config.find_route(of.records.queue.name) != nullptr;
}

inbox::subscription with_relay_order(const record_settings& of,
                                     const reporter& tell) {
  auto records = of.records.queue;
  records.settings.ordered_by_key = inbox::actors::relays_in_order(
    records.description, relay_settings(of, tell), !of.relay.url.empty());
  return records;
}

expected<void> check_outbox(const workspace& work, const record_settings& of,
                            const reporter& tell) {
  return inbox::actors::check_relay(of.records.queue, relay_settings(of, tell))
    .and_then([&] { return check_form(work.database().speaks(), of); })
    .and_then([&] {
      if (!of.relay.url.empty())
        return make_outbox_sink(of).transform([](const inbox::shared_sink&) {});
      return of.records.exec.empty() ? check_route(work, of)
                                     : check_program(work, of);
    });
}

} // namespace inboxctl
