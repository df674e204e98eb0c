#include "commands/ingest.hpp"

#include <algorithm>
#include <format>

#include <CLI/CLI.hpp>

#include "inbox/transports/by_url.hpp"

#include "commands/monitored.hpp"
#include "commands/new_row.hpp"
#include "commands/serving.hpp"

namespace inboxctl {

using inbox::configured_ingest;
using inbox::expected;

namespace {

constexpr auto ingest_example
  = "Each message becomes one job, however often the broker delivers it. The\n"
    "broker is acknowledged after the commit. A section of the configuration\n"
    "names the broker, the topic and the queue:\n"
    "  [ingest.orders]\n"
    "  from = \"nats://localhost:4222\"\n"
    "  topic = \"orders\"\n"
    "  queue = \"orders\"\n"
    "\n"
    "Example:\n"
    "  inboxctl ingest orders --monitor 9100";

struct ingest_options {
  std::vector<std::string> names;
  bool wait = false;
  std::optional<std::string> monitor;
};

expected<inbox::shared_source> source_of(const configured_ingest& ingest) {
  return inbox::make_source(ingest.from, ingest.source)
    .transform_error([&](const inbox::failure& why) {
      return inbox::failure{why.code(), ingest.where + ": " + why.message()};
    });
}

expected<std::vector<configured_ingest>>
pick_ingests(inbox::configuration config,
             const std::vector<std::string>& names) {
  const auto name_of = [](const auto& ingest) { return ingest.settings.name; };
  const auto missing = [&config](const std::string& name) {
    return inbox::refuse(inbox::errc::unknown_queue,
                         std::format("{}: has no section [ingest.{}]; see "
                                     "inboxctl ingest --help",
                                     config.file, name));
  };
  for (const auto& name : names)
    if (std::ranges::count(config.ingests, name, name_of) == 0)
      return missing(name);
  if (config.ingests.empty())
    return missing("NAME");
  std::erase_if(config.ingests, [&](const configured_ingest& ingest) {
    return !names.empty() && std::ranges::count(names, name_of(ingest)) == 0;
  });
  return std::move(config.ingests);
}

expected<void> add_ingest_to(serving& run, const workspace& work,
                             const configured_ingest& ingest) {
  const auto from = source_of(ingest);
  if (!from)
    return std::unexpected{from.error()};
  const auto& described = *work.config.find(ingest.queue);
  return run.when_reachable([&] {
    return open_admin(work)
      .and_then(
        [&](inbox::admin admin) { return with_payload_type(admin, described); })
      .transform([&](inbox::subscription queue) {
        run.service().ingest(from, std::move(queue), ingest.settings);
        run.announce(std::format("copying {} from {} into {}",
                                 ingest.source.topic, (*from)->description(),
                                 ingest.queue));
      });
  });
}

expected<exit_code> run_ingests(const ingest_options& options,
                                const surroundings& with) {
  const auto ingests = read_config(with).and_then([&](auto config) {
    return pick_ingests(std::move(config), options.names);
  });
  if (!ingests)
    return std::unexpected{ingests.error()};
  std::vector<std::string> queues;
  for (const auto& ingest : *ingests)
    queues.push_back(ingest.queue);
  const auto work = open_workspace(with, queues);
  if (!work)
    return std::unexpected{work.error()};
  serving run{*work, {.wait = options.wait}, with.tell};
  for (const auto& ingest : *ingests)
    if (const auto added = add_ingest_to(run, *work, ingest); !added)
      return run.not_started(added.error());
  const auto monitor = monitored(run.service(), options.monitor, false);
  if (!monitor)
    return std::unexpected{monitor.error()};
  return run.run();
}

} // namespace

inbox::findings check_ingests(const workspace& work, const std::string& queue) {
  using level = inbox::finding::level;
  inbox::findings found;
  for (const auto& ingest : work.config.ingests) {
    if (ingest.queue != queue)
      continue;
    const auto from = source_of(ingest);
    const auto reached = from.and_then(
      [](const auto& s) { return s->check(); });
    found.push_back(
      {.check = "ingest",
       .how = reached ? level::fine : level::fault,
       .text = reached ? std::format("{} was found on {}", ingest.source.topic,
                                     (*from)->description())
                       : reached.error().message(),
       .fix
       = reached
           ? ""
           : std::format(
             "check that the broker runs and lets this user read, and from "
             "and topic in [ingest.{}]",
             ingest.settings.name)});
    if (from)
      for (auto& notice : (*from)->take_notices())
        if (notice.level == inbox::log_level::warning)
          found.push_back({.check = "ingest",
                           .how = level::advice,
                           .text = std::move(notice.text)});
  }
  return found;
}

void add_ingest(CLI::App& to, action& chosen) {
  auto options = std::make_shared<ingest_options>();
  auto* command = to.add_subcommand("ingest",
                                    "Copy messages from brokers into queues");
  command->add_option("NAME", options->names, "Ingest sections (default: all)");
  command->add_flag("--wait", options->wait,
                    "Wait for the database if it is unreachable at startup");
  command
    ->add_option("--monitor", options->monitor,
                 "Serve metrics and health over HTTP: /metrics, /health/live, "
                 "/health/ready")
    ->type_name("[ADDRESS:]PORT");
  command->footer(ingest_example);
  command->callback([options, &chosen] {
    chosen = [options](const surroundings& with) {
      return run_ingests(*options, with);
    };
  });
}

} // namespace inboxctl
