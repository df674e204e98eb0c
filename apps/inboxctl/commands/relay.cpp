#include <malloc.h>

#include <algorithm>

#include <CLI/CLI.hpp>

#include "commands/monitored.hpp"
#include "commands/relay_checks.hpp"
#include "commands/relaying.hpp"

namespace inboxctl {

using inbox::errc;
using inbox::expected;

namespace {

constexpr auto relay_example
  = "Each record goes to the broker that url names in its outbox's section, or "
    "to\n"
    "the program that exec names, or else to the queue that [routes] names.\n"
    "\n"
    "A program reads the payload from standard input. Exit code 0 means sent. "
    "Exit\n"
    "code 65 means rejected for good: the setting unsent then decides what "
    "happens\n"
    "to the record. After any other exit the record is sent again, with "
    "increasing\n"
    "delays.\n"
    "\n"
    "Example:\n"
    "  inboxctl relay orders --to nats://localhost:4222\n"
    "  inboxctl relay orders --until-empty";

struct relay_options {
  std::vector<std::string> names;
  bool until_empty = false;
  bool wait = false;
  std::optional<std::string> broker;
  std::optional<std::string> monitor;
  bool leaves_counting = false;
};

/// Applies --to.
expected<void> redirect_outboxes(workspace& work, const std::string& url) {
  if (url.empty())
    return inbox::refuse(errc::invalid_setting,
                         "--to is empty; give it the broker's URL");
  for (auto& outbox : work.outboxes) {
    outbox.relay.url = url;
    if (!outbox.records.exec.empty()) // the time-out was the program's
      outbox.relay.timeout.reset();
    outbox.records.exec.clear();
  }
  return {};
}

/// In the row lock form each batch keeps a connection while it is sent, and a
/// route needs another one for its insert.
std::uint32_t relay_connections(const workspace& work) {
  std::uint32_t count = 2;
  for (const auto& outbox : work.outboxes)
    count += outbox.records.queue.keeps_session()
               ? outbox.relay.settings.workers.value_or(
                 outbox.relay.url.empty() ? 1 : inbox::default_sink_workers)
               : 1;
  return count;
}

/// Deletes an outbox's old records for 5 seconds at most, since the connection
/// is the service's. The next call deletes the rest.
expected<void> prune_records(inbox::admin admin,
                             const inbox::record_settings& of) {
  const auto until = std::chrono::steady_clock::now() + std::chrono::seconds{5};
  const auto done = admin.prune(
    of.records.queue, {*of.keep}, {.progress = [until](std::uint64_t) {
      return std::chrono::steady_clock::now() < until;
    }});
  if (!done || done->why)
    return std::unexpected{done ? *done->why : done.error()};
  return {};
}

/// Deletes what was processed long ago.
/// @returns nothing to call where all is kept.
expected<std::function<expected<void>(inbox::connection&)>>
pruning(const workspace& work) {
  std::function<expected<void>(inbox::connection&)> prune;
  for (const auto& o : work.outboxes) {
    const auto& table = o.records.queue.description;
    if (auto valid = work.database().speaks().records(table); !valid)
      return std::unexpected{std::move(valid.error())};
    if (o.keep)
      prune = [&work, &o, earlier = prune](inbox::connection& on) {
        return (earlier ? earlier(on) : expected<void>{}).and_then([&] {
          return prune_records({work.pool, on}, o);
        });
      };
  }
  return prune;
}

/// By default, glibc keeps the freed copies of a large record for each thread.
void release_large_buffers() {
#ifdef M_MMAP_THRESHOLD
  ::mallopt(M_MMAP_THRESHOLD, 4 << 20);
  ::mallopt(M_TRIM_THRESHOLD, 8 << 20);
#endif
}

expected<exit_code> relay(const relay_options& how, const surroundings& with) {
  release_large_buffers();
  auto work = open_workspace(with, how.names, sections::outboxes);
  if (!work)
    return std::unexpected{std::move(work.error())};
  if (how.broker)
    if (auto redirected = redirect_outboxes(*work, *how.broker); !redirected)
      return std::unexpected{std::move(redirected.error())};
  for (const auto& o : work->outboxes)
    if (auto good = check_outbox(*work, o, with.tell); !good)
      return std::unexpected{std::move(good.error())};
  work->pool.size = std::max(work->pool.size, relay_connections(*work));
  auto chore = pruning(*work);
  if (!chore)
    return std::unexpected{std::move(chore.error())};
  serving run{*work, {how.until_empty, how.wait, std::move(*chore)}, with.tell};
  relaying all{*work, run, with.tell};
  for (const auto& o : work->outboxes)
    if (auto added = run.when_reachable([&] { return all.add(o); }); !added)
      return is_outage(added.error())
               ? run.not_started(added.error())
               : std::unexpected{std::move(added.error())};
  const auto seen = monitored(run.service(), how.monitor, !how.leaves_counting);
  if (!seen)
    return std::unexpected{seen.error()};
  auto ended = run.run();
  if (ended && how.until_empty)
    all.tell_of_failed();
  return ended;
}

} // namespace

void add_relay(CLI::App& to, action& chosen) {
  auto how = std::make_shared<relay_options>();
  auto* command = to.add_subcommand(
    "relay", "Send outbox records until they are processed");
  command->add_option("OUTBOX", how->names, "Outboxes (default: all)");
  command->add_flag("--until-empty", how->until_empty,
                    "Exit when no record is due or being sent");
  command->add_flag("--wait", how->wait,
                    "Wait for the database if it is unreachable at startup");
  command
    ->add_option("--to", how->broker,
                 "Send to this broker, instead of the configured destination")
    ->type_name("URL");
  command
    ->add_option("--monitor", how->monitor,
                 "Serve metrics and health over HTTP: /metrics, /health/live, "
                 "/health/ready")
    ->type_name("[ADDRESS:]PORT");
  command->add_flag("--no-counting", how->leaves_counting,
                    "Leave record counts out of the metrics; only one of "
                    "several processes needs to count them");
  command->footer(relay_example);
  command->callback([how, &chosen] {
    chosen = [how](const surroundings& with) { return relay(*how, with); };
  });
}

} // namespace inboxctl
