#include <algorithm>
#include <cstdlib>
#include <semaphore>

#include <CLI/CLI.hpp>

#include "inbox/actors/service/signal_watch.hpp"
#include "inbox/actors/worker_node.hpp"

#include "commands/node_access.hpp"
#include "commands/served_queues.hpp"
#include "duration_option.hpp"
#include "program/orphans.hpp"
#include "whole_number.hpp"

namespace inboxctl {

namespace {

struct node_options {
  std::vector<std::string> queues;
  std::vector<std::string> services;
  std::string name;
  std::optional<inbox::duration> drain_timeout;
  node_access_options access;
  serve_overrides overrides;
};

constexpr auto node_example
  = "A node runs jobs for `inboxctl serve --nodes`, and needs no database. "
    "Its\n"
    "handlers come from the configuration; with --exec, no file is read.\n"
    "\n"
    "Example:\n"
    "  inboxctl serve emails --nodes 4711\n"
    "  inboxctl node emails --join 127.0.0.1:4711 --workers 4 --exec "
    "./send-mail";

inbox::expected<std::vector<served_queue>>
read_node_queues(const node_options& options, const surroundings& with) {
  auto config = options.overrides.exec
                  ? inbox::parse_configuration("[standard_table]", "--exec")
                  : read_config(with);
  if (!config)
    return std::unexpected{std::move(config.error())};
  for (const auto& name : options.queues)
    if (auto declared = config->declare(name); !declared)
      return std::unexpected{std::move(declared.error())};
  std::erase_if(config->queues, [&names = options.queues](const auto& queue) {
    return !names.empty()
           && std::ranges::find(names, queue.queue.name) == names.end();
  });
  if (config->queues.empty())
    return inbox::refuse(inbox::errc::unknown_queue,
                         "name the queues to work on, as in inboxctl node "
                         "mails --join HOST:PORT --exec ./send");
  if (options.queues.empty())
    skip_queues_without_handler(config->queues, false, with.tell);
  return prepare_queues(config->queues, config->folder(), options.overrides);
}

inbox::worker_node_settings
node_settings(const node_options& options,
              const std::vector<served_queue>& queues) {
  inbox::worker_node_settings settings{
    .services = options.services, .slots = 0, .name = options.name};
  inbox::duration longest_drain{};
  for (const auto& served : queues) {
    settings.slots += served.queue.settings.workers;
    longest_drain = std::max(longest_drain,
                             served.queue.settings.drain_timeout);
  }
  settings.slots = options.overrides.workers.value_or(settings.slots);
  settings.drain_timeout = options.drain_timeout.value_or(longest_drain);
  return settings;
}

inbox::expected<void> add_node_handler(inbox::worker_node& node,
                                       const served_queue& served,
                                       const handler_environment& environment) {
  auto handler = make_handler(served, environment);
  if (!handler)
    return std::unexpected{std::move(handler.error())};
  const auto& name = served.queue.name;
  if (auto* function = std::get_if<inbox::handler>(&*handler))
    node.serve(name, std::move(*function));
  else if (auto* async = std::get_if<shared_async_handler>(&*handler))
    node.serve_async(name, std::move(*async));
  else
    return std::unexpected{
      inbox::failure{inbox::errc::invalid_setting,
                     "a worker node takes no batches; remove batch, or use a "
                     "long-running program"}
        .in_subscription(name)};
  return {};
}

/// Works until the first signal, and then drains. A second signal ends this
/// process at once: the guard kills the programs, and the service retries their
/// jobs.
inbox::expected<exit_code> work_until_signal(inbox::worker_node& node,
                                             std::stop_source& stopping,
                                             const reporter& tell) {
  std::binary_semaphore signalled{0};
  const inbox::actors::signal_watch signals{[&](int count) {
    if (count > 1)
      std::_Exit(static_cast<int>(exit_code::failed));
    signalled.release();
  }};
  if (auto started = node.start(); !started)
    return std::unexpected{std::move(started.error())};
  while (!signalled.try_acquire_for(std::chrono::milliseconds{200}))
    collect_orphans();
  tell.log({.level = inbox::log_level::info,
            .text = "stopping: running jobs get their drain_timeout to finish",
            .fields = {}});
  node.drain();
  stopping.request_stop();
  node.stop();
  return exit_code::success;
}

inbox::expected<exit_code> run_node(const node_options& options,
                                    const surroundings& with) {
  auto queues = read_node_queues(options, with);
  if (!queues)
    return std::unexpected{queues.error()};
  auto access = read_node_access(options.access);
  if (!access)
    return std::unexpected{std::move(access.error())};
  const auto spawns = make_spawner();
  if (!spawns)
    return std::unexpected{spawns.error()};
  std::stop_source stopping;
  const handler_environment environment{.spawns = *spawns,
                                        .log = with.tell.sink(),
                                        .stopping = stopping.get_token()};
  auto settings = node_settings(options, *queues);
  // A service may fill all slots with one queue. Jobs that its program could
  // not start would wait here, and keep their slots from the other queues.
  for (auto& served : *queues)
    served.queue.settings.workers = settings.slots;
  settings.access = std::move(*access);
  settings.log = environment.log;
  inbox::worker_node node{std::move(settings)};
  for (const auto& served : *queues)
    if (auto added = add_node_handler(node, served, environment); !added)
      return std::unexpected{std::move(added.error())};
  return work_until_signal(node, stopping, with.tell);
}

} // namespace

void add_node(CLI::App& to, action& chosen,
              const std::optional<std::vector<std::string>>& rest) {
  auto options = std::make_shared<node_options>();
  options->overrides.exec = rest;
  auto* command = to.add_subcommand(
    "node", "Run jobs for another inboxctl, without database access");
  command->add_option("QUEUE", options->queues, "Queues (default: all)");
  command
    ->add_option("--join", options->services,
                 "Service to work for; repeat it for several")
    ->type_name("HOST:PORT")
    ->allow_extra_args(false)
    ->required();
  command
    ->add_option("--workers", options->overrides.workers,
                 "Jobs to run at once, over all queues (default: the sum of "
                 "their workers)")
    ->type_name("N")
    ->transform(whole_number(most_workers));
  command
    ->add_option("--name", options->name,
                 "Name in the service's log (default: host/process id)")
    ->type_name("NAME");
  add_duration(*command, "--drain-timeout", options->drain_timeout,
               "How long running jobs may take after a signal");
  add_node_access(*command, options->access);
  add_program_options(*command, options->overrides);
  command->footer(node_example);
  command->callback([options, &chosen] {
    chosen = [options](const surroundings& with) {
      return run_node(*options, with);
    };
  });
}

} // namespace inboxctl
