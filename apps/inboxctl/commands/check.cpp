#include <cstdlib>
#include <iostream>

#include <CLI/CLI.hpp>

#include "inbox/any/check_statements.hpp"

#include "json_text.hpp"
#include "workspace.hpp"

namespace inboxctl {

namespace {

constexpr auto check_example = "Example:\n"
                               "  inboxctl check --saved tables.json          "
                               "# where there is a database\n"
                               "  inboxctl check --saved tables.json --offline";

struct check_options {
  std::vector<std::string> names;
  std::string saved;
  bool is_offline = false;
};

inbox::expected<exit_code> check(const check_options& how,
                                 const surroundings& with) {
  const auto work = open_workspace(with, how.names);
  if (!work)
    return std::unexpected{work.error()};
  std::vector<inbox::any::described_table> tables;
  for (const auto& q : work->queues)
    tables.push_back({"[queue." + q.queue.name + "]", q.queue.description});
  const auto url = with.options.url.value_or(work->config.database.url);
  const auto wrong = inbox::any::check_statements(
    tables, {how.is_offline ? std::string{} : url, how.saved,
             with.options.url ? nullptr : work->config.database.password});
  if (!wrong)
    return std::unexpected{wrong.error()};
  if (with.options.json)
    std::cout << json{{"wrong", *wrong}}.dump() << '\n';
  else
    for (const auto& line : *wrong)
      std::cout << line << '\n';
  return wrong->empty() ? exit_code::success : exit_code::failed;
}

} // namespace

void add_check(CLI::App& to, action& chosen) {
  auto how = std::make_shared<check_options>();
  auto* command = to.add_subcommand(
    "check", "Compare descriptions with their tables, as a build step");
  command->add_option("QUEUE", how->names, "Queues (default: all)");
  auto* saved = command
                  ->add_option("--saved", how->saved,
                               "File that stores the tables' structure")
                  ->type_name("FILE");
  command
    ->add_flag("--offline", how->is_offline,
               "Compare with the saved tables; needs no database")
    ->needs(saved);
  command->footer(check_example);
  command->callback([how, &chosen] {
    chosen = [how](const surroundings& with) { return check(*how, with); };
  });
}

} // namespace inboxctl
