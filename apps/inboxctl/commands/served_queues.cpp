#include "commands/served_queues.hpp"

#include <algorithm>
#include <filesystem>

#include "commands/new_row.hpp"
#include "program/handler.hpp"
#include "program/http_handler.hpp"
#include "program/long_running.hpp"
#include "size_option.hpp"

namespace inboxctl {

namespace fs = std::filesystem;
using inbox::errc;
using inbox::expected;

namespace {

auto too_many_workers(const inbox::subscription& queue) {
  inbox::failure why{errc::invalid_setting,
                     "workers is " + std::to_string(queue.settings.workers)
                       + "; it is " + std::to_string(most_workers)
                       + " at most"};
  return std::unexpected(std::move(why).in_subscription(queue.name));
}

expected<inbox::subscription> read_whole(inbox::admin& admin,
                                         const inbox::queue_settings& queue) {
  return admin.columns(queue.queue)
    .and_then([&](const std::vector<inbox::table_column>& found) {
      return inbox::list_columns(queue, found);
    });
}

expected<served_queue> prepare(const inbox::queue_settings& from,
                               const fs::path& folder,
                               const serve_overrides& instead) {
  auto queue = from.queue;
  if (instead.workers)
    queue.settings.workers = *instead.workers;
  if (queue.settings.workers > most_workers)
    return too_many_workers(queue);
  // A claim ahead takes at least what the workers can start.
  queue.settings.prefetch = std::max(
    queue.settings.prefetch, queue.settings.workers * queue.settings.batch);
  if (instead.runs_on_nodes)
    return served_queue{std::move(queue), {}};
  if (!instead.exec && !from.endpoint.url.empty())
    return served_queue{
      .queue = std::move(queue), .handles = {}, .endpoint = from.endpoint};
  // The configuration's setting describes the configuration's program.
  const bool long_running = instead.long_running
                            || (from.long_running
                                && (!instead.exec || from.exec.empty()));
  if (long_running && queue.settings.batch > 1)
    return std::unexpected(
      inbox::failure{errc::invalid_setting,
                     "a long-running program takes no batches; remove batch, "
                     "and set workers to the number of jobs in flight"}
        .in_subscription(queue.name));
  // A program of the command line is looked up from where it was typed.
  auto found = instead.exec ? find_program(*instead.exec, fs::current_path())
                            : find_program(from.exec, folder);
  if (!found)
    return std::unexpected(
      std::move(found.error()).in_subscription(queue.name));
  found->max_output_size = instead.max_output_size;
  return served_queue{std::move(queue), std::move(*found), long_running};
}

constexpr auto launch_program = "inboxctl-launch";
constexpr auto guard_program = "inboxctl-guard";

/// A program that is installed beside this one.
expected<std::string> find_helper(const char* name) {
  std::error_code unreadable;
  const auto self = fs::read_symlink("/proc/self/exe", unreadable);
  const auto file = self.parent_path() / name;
  if (unreadable || !fs::exists(file))
    return inbox::refuse(errc::handler_failed,
                         "programs are started through " + file.string()
                           + ", which is missing; install it beside inboxctl");
  return file.string();
}

} // namespace

bool has_no_handler(const inbox::queue_settings& queue) {
  return queue.exec.empty() && queue.endpoint.url.empty();
}

void skip_queues_without_handler(std::vector<inbox::queue_settings>& queues,
                                 bool has_schedules, const reporter& output) {
  if (!has_schedules && std::ranges::all_of(queues, has_no_handler))
    return;
  for (const auto& configured : queues)
    if (has_no_handler(configured))
      output.say("skipping the queue " + configured.queue.name
                 + ": it has no exec or url");
  std::erase_if(queues, has_no_handler);
}

expected<std::vector<served_queue>>
prepare_queues(const workspace& work, const serve_overrides& instead) {
  if (work.has_only_placeholder)
    return inbox::refuse(
      errc::unknown_queue,
      "name the queues to serve, as in inboxctl serve mails "
      "--exec ./send; inboxctl stats lists those that have jobs");
  return prepare_queues(work.queues, work.config.folder(), instead);
}

expected<std::vector<served_queue>>
prepare_queues(const std::vector<inbox::queue_settings>& queues,
               const fs::path& folder, const serve_overrides& instead) {
  std::vector<served_queue> all;
  for (const auto& q : queues) {
    auto ready = prepare(q, folder, instead);
    if (!ready)
      return std::unexpected{std::move(ready.error())};
    all.push_back(std::move(*ready));
  }
  return all;
}

void add_program_options(CLI::App& command, serve_overrides& overrides) {
  // Shown by --help alone: the line is split at it before it is parsed.
  command
    .add_option("--exec",
                "Run this program; takes the rest of the command line")
    ->type_name("PROGRAM ARG...");
  command.add_flag("--long-running", overrides.long_running,
                   "Keep the program alive and exchange JSON lines with it");
  add_size(command, "--max-output-size", overrides.max_output_size,
           "Limit for a program's output for one batch, or for one JSON line")
    ->envname("INBOXCTL_MAX_OUTPUT_SIZE");
}

expected<queue_handler> make_handler(const served_queue& served,
                                     const handler_environment& environment) {
  const auto& [spawns, log, stopping] = environment;
  const auto& settings = served.queue.settings;
  if (!served.endpoint.url.empty())
    return http_handler(served.endpoint, served.queue, log)
      .transform(
        [](inbox::handler made) { return queue_handler{std::move(made)}; });
  if (served.long_running)
    return long_running_handler({.executable = served.handles,
                                 .queue = served.queue.name,
                                 .concurrency = settings.workers,
                                 .spawns = spawns,
                                 .log = log},
                                stopping)
      .transform([](shared_async_handler made) { return queue_handler{made}; });
  if (settings.batch > 1)
    return queue_handler{
      program_batch_handler(served.handles, spawns, log, stopping)};
  return queue_handler{program_handler(served.handles, spawns, log, stopping)};
}

bool has_tables_to_read(const workspace& work) {
  return !work.schedules.empty()
         || std::any_of(work.queues.begin(), work.queues.end(),
                        [](const auto& q) { return q.all_columns; });
}

expected<void> read_tables(const workspace& work,
                           std::vector<served_queue>& queues) {
  auto admin = open_admin(work);
  if (!admin)
    return std::unexpected{admin.error()};
  for (std::size_t at = 0; at < queues.size(); ++at) {
    const auto& settings = work.queues[at];
    auto full = settings.all_columns ? read_whole(*admin, settings)
                                     : with_payload_type(*admin, settings);
    if (!full)
      return std::unexpected(
        std::move(full.error()).in_subscription(settings.queue.name));
    queues[at].queue.description = std::move(full->description);
  }
  return {};
}

expected<void> check_helpers() {
  return find_helper(launch_program)
    .and_then([](const auto&) { return find_helper(guard_program); })
    .transform([](const auto&) {});
}

expected<std::shared_ptr<spawner>> make_spawner() {
  const auto launcher = find_helper(launch_program);
  if (!launcher)
    return std::unexpected{launcher.error()};
  return find_helper(guard_program)
    .and_then(guard::start)
    .transform([&](guard guards) {
      return std::make_shared<spawner>(*launcher, std::move(guards));
    });
}

} // namespace inboxctl
