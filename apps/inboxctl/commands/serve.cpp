#include <CLI/CLI.hpp>

#include "commands/monitored.hpp"
#include "commands/new_row.hpp"
#include "commands/node_access.hpp"
#include "commands/served_queues.hpp"
#include "commands/serving.hpp"
#include "whole_number.hpp"

#include <format>

namespace inboxctl {

using inbox::expected;

namespace {

struct serve_options {
  std::vector<std::string> queues;
  bool until_empty = false;
  bool wait = false;
  std::optional<std::string> monitor;
  bool leaves_counting = false;
  serve_overrides instead;
  std::optional<std::string> nodes;
  node_access_options access;
};

constexpr auto serve_example
  = "The program reads the payload from standard input. Its environment has\n"
    "INBOX_QUEUE, INBOX_ID, INBOX_ATTEMPT, INBOX_IDEMPOTENCY_KEY, "
    "INBOX_HEADERS\n"
    "and, if the table has them, INBOX_GROUP, INBOX_KEY and INBOX_LOCK.\n"
    "Exit code 0 means done, 75 "
    "retry, 65 drop; any other code, or a signal,\n"
    "is a failure. The last line on standard error is the reason.\n"
    "With exit code 75, a line \"retry_after "
    "30s\"\n"
    "on file descriptor 3 delays the retry; \"snooze 30s\" delays it without "
    "using\n"
    "an attempt. With exit code 0, \"result TEXT\" there is the job's result.\n"
    "\n"
    "With batch = 2 or more in the configuration, the program reads several "
    "jobs\n"
    "as one JSON array:\n"
    "  [{\"id\":1,\"attempt\":1,\"headers\":{},\"payload\":\"text\"}, ...]\n"
    "A payload that is not UTF-8 comes as \"payload_base64\". With exit code "
    "0,\n"
    "empty standard output means that all jobs are done; otherwise it must be "
    "a\n"
    "JSON array with one outcome per job, in the same order:\n"
    "  [\"ack\", \"retry\", \"drop\", {\"retry_after\":\"30s\"}, "
    "{\"snooze\":\"30s\"}]\n"
    "Any other exit code applies to all jobs of the batch.\n"
    "\n"
    "With --long-running, one process handles all jobs, up to --workers at "
    "once.\n"
    "It writes {\"ready\":true}, then reads jobs and writes outcomes as JSON "
    "lines:\n"
    "  "
    "{\"call\":1,\"id\":7,\"attempt\":1,\"headers\":{},\"payload\":\"text\"}\n"
    "  {\"call\":1,\"outcome\":\"ack\"}\n"
    "\n"
    "Example:\n"
    "  inboxctl serve emails --workers 4 --exec ./send-mail --quiet";

/// Asks the database for the columns that the configuration leaves out.
expected<void> complete_descriptions(const workspace& work,
                                     std::vector<served_queue>& queues,
                                     serving& run) {
  if (!has_tables_to_read(work))
    return {};
  return run.when_reachable([&] { return read_tables(work, queues); });
}

void add(const served_queue& q, const queue_handler& handler, serving& to) {
  const auto workers = q.queue.settings.workers;
  auto line = std::format("serving {} ({}, {} worker{}{})", q.queue.name,
                          to_string(q.queue.description.kind()), workers,
                          workers == 1 ? "" : "s",
                          q.long_running ? ", long-running" : "");
  if (const auto* async = std::get_if<shared_async_handler>(&handler))
    to.add(q.queue, inbox::async_workers(*async), std::move(line));
  else if (const auto* batch = std::get_if<inbox::batch_handler>(&handler))
    to.add(q.queue, *batch, std::move(line));
  else
    to.add(q.queue, std::get<inbox::handler>(handler), std::move(line));
}

/// @param handlers keeps them until the service has ended, so that no actor has
///        to wait for a program's exit.
expected<void> serve_here(const std::vector<served_queue>& queues,
                          const handler_environment& environment, serving& run,
                          std::vector<queue_handler>& handlers) {
  for (const auto& q : queues) {
    auto handler = make_handler(q, environment);
    if (!handler)
      return std::unexpected{std::move(handler.error())};
    add(q, handlers.emplace_back(std::move(*handler)), run);
  }
  return {};
}

expected<void> serve_on_nodes(const std::vector<served_queue>& queues,
                              const serve_options& how, serving& run,
                              const reporter& tell) {
  return open_node_port(*how.nodes, how.access, tell)
    .transform([&](const inbox::remote_workers& nodes) {
      for (const auto& q : queues)
        run.add(q.queue, nodes,
                std::format("serving {} ({}, on worker nodes)", q.queue.name,
                            to_string(q.queue.description.kind())));
    });
}

/// No inboxctl serves a queue without a handler, so each runs its schedules.
expected<void> add_schedules(const workspace& work, serving& run) {
  std::set<std::string> routed;
  for (const auto& schedule : work.config.schedules) {
    const auto& target = *work.config.find(schedule.message.name);
    const auto& name = target.queue.name;
    const bool is_served = std::ranges::any_of(
      work.queues, [&](const auto& queue) { return queue.queue.name == name; });
    if (!is_served && !has_no_handler(target))
      continue;
    auto message = schedule.message;
    if (!is_served)
      message.name = target.queue.group();
    if (!is_served && routed.insert(message.name).second) {
      auto admin = admin_of(work);
      auto done = run.when_reachable([&] {
        return with_payload_type(admin, target)
          .transform([&](const inbox::subscription& typed) {
            run.service().route(message.name, typed.description);
          });
      });
      if (!done)
        return done;
      run.announce("adding the scheduled jobs of " + name
                   + ", for another program");
    }
    run.service().schedule(schedule.at, std::move(message), schedule.how);
  }
  return {};
}

expected<exit_code> serve(const serve_options& how, const surroundings& with) {
  if (how.nodes
      && (how.instead.exec || how.instead.long_running || how.instead.workers))
    return inbox::refuse(inbox::errc::invalid_setting,
                         "with --nodes, the nodes run the jobs; give --exec, "
                         "--long-running and --workers to inboxctl node");
  auto work = open_workspace(with, how.queues);
  if (!work)
    return std::unexpected{work.error()};
  if (how.queues.empty() && !how.nodes && !how.instead.exec)
    skip_queues_without_handler(work->queues, !work->schedules.empty(),
                                with.tell);
  auto queues = prepare_queues(*work, how.instead);
  if (!queues)
    return std::unexpected{std::move(queues.error())};
  const auto spawns = make_spawner();
  if (!spawns)
    return std::unexpected{spawns.error()};
  if (!how.nodes)
    take_node_secret();
  std::vector<queue_handler> handlers;
  serving run{*work, {how.until_empty, how.wait}, with.tell};
  if (const auto full = complete_descriptions(*work, *queues, run); !full)
    return run.not_started(full.error());
  const auto added = how.nodes
                       ? serve_on_nodes(*queues, how, run, with.tell)
                       : serve_here(*queues,
                                    {*spawns, with.tell.sink(), run.stopping()},
                                    run, handlers);
  if (!added)
    return std::unexpected{added.error()};
  if (const auto scheduled = add_schedules(*work, run); !scheduled)
    return run.not_started(scheduled.error());
  const auto seen = monitored(run.service(), how.monitor, !how.leaves_counting);
  if (!seen)
    return std::unexpected{seen.error()};
  return run.run();
}

} // namespace

void add_serve(CLI::App& to, action& chosen,
               const std::optional<std::vector<std::string>>& rest) {
  auto how = std::make_shared<serve_options>();
  how->instead.exec = rest;
  auto* command = to.add_subcommand("serve",
                                    "Run a program for each job that is due");
  command->add_option("QUEUE", how->queues,
                      "Queues (default: all that have a handler)");
  command->add_flag("--until-empty", how->until_empty,
                    "Exit when no job is ready or running");
  command->add_flag("--wait", how->wait,
                    "Wait for the database if it is unreachable at startup");
  command
    ->add_option(
      "--workers", how->instead.workers,
      "Jobs to run at once (10000 at most); overrides the configuration")
    ->type_name("N")
    ->transform(whole_number(most_workers));
  command
    ->add_option("--monitor", how->monitor,
                 "Serve metrics and health over HTTP: /metrics, /health/live, "
                 "/health/ready")
    ->type_name("[ADDRESS:]PORT");
  command->add_flag("--no-counting", how->leaves_counting,
                    "Leave job counts out of the metrics; only one of several "
                    "processes needs to count them");
  add_program_options(*command, how->instead);
  auto* nodes = command
                  ->add_option(
                    "--nodes", how->nodes,
                    "Let worker nodes join at this port and run the jobs")
                  ->type_name("[ADDRESS:]PORT");
  add_node_access(*command, how->access, nodes);
  command->footer(serve_example);
  command->callback([how, &chosen] {
    how->instead.runs_on_nodes = how->nodes.has_value();
    chosen = [how](const surroundings& with) { return serve(*how, with); };
  });
}

} // namespace inboxctl
