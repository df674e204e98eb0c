#include <atomic>
#include <iostream>

#include <CLI/CLI.hpp>

#include "inbox/actors/service/signal_watch.hpp"
#include "inbox/monitor/ui.hpp"
#include "inbox/values/password.hpp"
#include "inbox/values/text/plain_text.hpp"

#include "commands/service_figures.hpp"
#include "json_text.hpp"
#include "workspace.hpp"

namespace inboxctl {

using inbox::errc;
using inbox::expected;

namespace {

constexpr auto ui_example
  = "The page shows queues, jobs, schedules and outboxes. It can search for "
    "jobs, cancel,\n"
    "retry and redrive them, and pause queues.\n"
    "Changes need a token: the address that is printed ends with "
    "one, unless\n"
    "it is given by --token-file or INBOXCTL_TOKEN. With one of those the page "
    "may be\n"
    "open to other hosts, and every request needs it, also for reading.\n"
    "\n"
    "Example:\n"
    "  inboxctl ui emails\n"
    "  inboxctl ui --monitor 9188 --monitor 10.0.0.7:9188\n"
    "  inboxctl ui --listen 0.0.0.0:9189 --token-file /run/secrets/inbox";

/// So that nobody finds a token by trying.
constexpr std::size_t shortest_token = 16;

struct ui_options {
  std::vector<std::string> queues;
  std::string listen = "127.0.0.1:9189";
  std::optional<std::string> token_file;
  std::vector<std::string> monitors;
  bool read_only = false;
};

expected<std::string> check_token(const std::string& where, std::string token) {
  if (token.size() >= shortest_token)
    return token;
  return inbox::refuse(errc::invalid_setting,
                       where + ": a token needs at least "
                         + std::to_string(shortest_token)
                         + " characters; openssl rand -hex 16 makes one");
}

/// Empty where none is given.
expected<std::string> read_token(const ui_options& how) {
  if (how.token_file)
    return inbox::read_secret_file(*how.token_file)
      .and_then([](std::string token) {
        return check_token("--token-file", std::move(token));
      });
  if (const auto set = inbox::process_environment("INBOXCTL_TOKEN"))
    return check_token("INBOXCTL_TOKEN",
                       std::string{inbox::without_outer_space(*set)});
  return std::string{};
}

/// Where the page is, and whom it asks.
expected<inbox::ui_settings> read_settings(const ui_options& how,
                                           const workspace& work,
                                           const reporter& tell) {
  const auto at = read_address("--listen", how.listen);
  if (!at)
    return std::unexpected{at.error()};
  std::vector<listening_address> monitors;
  for (const auto& text : how.monitors) {
    const auto monitor = read_address("--monitor", text);
    if (!monitor)
      return std::unexpected{monitor.error()};
    monitors.push_back(*monitor);
  }
  std::vector<std::string> names;
  for (const auto& q : work.queues)
    names.push_back(q.queue.name);
  return read_token(how).transform([&](std::string token) {
    inbox::ui_settings all{at->host, at->port, std::move(token)};
    if (!monitors.empty())
      all.figures = service_figures{std::move(monitors), names, tell.sink()};
    return all;
  });
}

/// Adds the schedules, outboxes and other queues of the configuration.
void add_configured(inbox::ui_settings& settings, const ui_options& options,
                    const workspace& work) {
  const auto is_named = [&names = options.queues](const std::string& name) {
    return names.empty() || std::ranges::count(names, name) > 0;
  };
  for (const auto& schedule : work.schedules)
    settings.schedules.push_back({.name = schedule.how.name,
                                  .queue = schedule.message.name,
                                  .cron = schedule.at});
  for (const auto& outbox : work.config.outboxes)
    if (is_named(outbox.records.queue.name))
      settings.outboxes.push_back(outbox.records.queue);
  if (options.queues.empty() && work.config.standard)
    settings.standard_table
      = work.config.standard->queue.description.name().qualified();
  for (const auto& other : work.config.queues)
    if (!is_named(other.queue.name))
      settings.other_queues.push_back(other.queue);
}

expected<inbox::ui> open_page(const ui_options& how, const workspace& work,
                              const reporter& tell) {
  return read_settings(how, work, tell)
    .and_then([&](inbox::ui_settings settings) {
      settings.read_only = how.read_only;
      add_configured(settings, how, work);
      std::vector<inbox::subscription> queues;
      for (const auto& q : work.queues)
        queues.push_back(q.queue);
      return inbox::ui::open(work.pool, std::move(queues), std::move(settings));
    });
}

expected<exit_code> show(const ui_options& how, const surroundings& with) {
  std::atomic<bool> is_told_to_stop{false};
  const inbox::actors::signal_watch signals{[&](int) {
    is_told_to_stop = true;
    is_told_to_stop.notify_one();
  }};
  // Without names, a configuration that has only outboxes gets a page too.
  const auto shown = how.queues.empty() ? sections::both : sections::queues;
  const auto page = open_workspace(with, how.queues, shown,
                                   unnamed_queues::stored_or_default)
                      .and_then([&](const workspace& work) {
                        return open_page(how, work, with.tell);
                      });
  if (!page)
    return std::unexpected{page.error()};
  if (with.options.json)
    std::cout << document({{"url", page->url()}}) << std::flush;
  else
    std::cout << "open " << page->url() << std::endl;
  is_told_to_stop.wait(false);
  return exit_code::success;
}

} // namespace

void add_ui(CLI::App& to, action& chosen) {
  auto how = std::make_shared<ui_options>();
  auto* command = to.add_subcommand(
    "ui", "Show queues, jobs and actors in a browser");
  command->add_option("QUEUE", how->queues, "Queues (default: all)");
  command->add_option("--listen", how->listen, "Address and port to listen on")
    ->capture_default_str()
    ->type_name("ADDRESS:PORT");
  command
    ->add_option("--token-file", how->token_file,
                 "The first line is the token that every request needs")
    ->type_name("FILE");
  command
    ->add_option(
      "--monitor", how->monitors,
      "Monitor address of a service that serves the queues; gives the rate of "
      "finished jobs if the table deletes them; may be repeated")
    ->type_name("[ADDRESS:]PORT");
  command->add_flag("--read-only", how->read_only,
                    "Refuse all changes, and hide their buttons");
  command->footer(ui_example);
  command->callback([how, &chosen] {
    chosen = [how](const surroundings& with) { return show(*how, with); };
  });
}

} // namespace inboxctl
