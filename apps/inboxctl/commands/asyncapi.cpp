#include "inbox/asyncapi.hpp"

#include <iostream>

#include <CLI/CLI.hpp>

#include "workspace.hpp"

namespace inboxctl {

namespace {

constexpr auto asyncapi_example
  = "Example:\n"
    "  inboxctl asyncapi --title mailer > asyncapi.json";

inbox::expected<exit_code> asyncapi(const std::vector<std::string>& names,
                                    const inbox::service_title& title,
                                    const surroundings& with) {
  const auto work = open_workspace(with, names);
  if (!work)
    return std::unexpected{work.error()};
  std::vector<inbox::documented_queue> all;
  for (const auto& q : work->queues)
    all.push_back({q.queue});
  std::cout << inbox::to_asyncapi(title, work->database().description(), all)
            << '\n';
  return exit_code::success;
}

} // namespace

void add_asyncapi(CLI::App& to, action& chosen) {
  auto names = std::make_shared<std::vector<std::string>>();
  auto title = std::make_shared<inbox::service_title>();
  auto* command = to.add_subcommand(
    "asyncapi", "Print the queues as an AsyncAPI document; needs no database");
  command->add_option("QUEUE", *names, "Queues (default: all)");
  command->add_option("--title", title->name, "The service's name")
    ->capture_default_str();
  command->add_option("--version", title->version, "The service's version")
    ->capture_default_str();
  command->footer(asyncapi_example);
  command->callback([names, title, &chosen] {
    chosen = [names, title](const surroundings& with) {
      return asyncapi(*names, *title, with);
    };
  });
}

} // namespace inboxctl
