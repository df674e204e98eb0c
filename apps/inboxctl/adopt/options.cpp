#include "adopt/options.hpp"

#include <CLI/CLI.hpp>

#include "inbox/values/detail/shell_quote.hpp"

#include <format>

namespace inboxctl {

namespace {

using inbox::adopt::choice;

struct choice_flag {
  choice::kind what;
  std::string_view name;
  std::string_view argument; ///< Empty for a flag without one.
  std::string_view help;

  bool takes_pair() const { return argument.find('=') != argument.npos; }
};

constexpr choice_flag choice_flags[] = {
  {.what = choice::kind::role,
   .name = "--role",
   .argument = "ROLE=COLUMN",
   .help = "Give a role to a column; ROLE= gives it to none"},
  {.what = choice::kind::add,
   .name = "--add",
   .argument = "ROLE",
   .help = "Add a column for status, processed_at, last_error or locked_until"},
  {.what = choice::kind::status,
   .name = "--status",
   .argument = "STATE=VALUE",
   .help = "The status value for ready, running, done or dead"},
  {.what = choice::kind::leave,
   .name = "--leave",
   .argument = "VALUE",
   .help = "Never run jobs that have this status"},
  {.what = choice::kind::requeue,
   .name = "--requeue",
   .argument = "VALUE",
   .help = "Migrate jobs that have this status to ready"},
  {.what = choice::kind::exclude,
   .name = "--exclude",
   .argument = "COLUMN",
   .help = "Migrate jobs in which this column is set to a final status"},
  {.what = choice::kind::ignore,
   .name = "--ignore",
   .argument = "NAME",
   .help = "Run jobs without regard to this column or referring table"},
  {.what = choice::kind::queue,
   .name = "--queue",
   .argument = "NAME",
   .help = "Configure this queue"},
  {.what = choice::kind::all_queues,
   .name = "--all-queues",
   .argument = "",
   .help = "Configure every queue of the sampled rows"},
  {.what = choice::kind::delete_finished,
   .name = "--delete-finished",
   .argument = "",
   .help = "Run every row, and delete it when it has finished"},
};

inbox::expected<choice> parse_choice(const choice_flag& flag,
                                     const std::string& argument) {
  if (!flag.takes_pair())
    return choice{.what = flag.what, .name = argument};
  const auto equals = argument.find('=');
  if (equals == argument.npos)
    return inbox::refuse(inbox::errc::invalid_setting,
                         std::format(R"({} takes {}, but "{}" has no "=")",
                                     flag.name, flag.argument, argument));
  return choice{.what = flag.what,
                .name = argument.substr(0, equals),
                .value = argument.substr(equals + 1)};
}

} // namespace

CLI::Option* add_adopt_options(CLI::App& command, adopt_options& options) {
  auto* table = command
                  .add_option("--table", options.table,
                              "Adopt this existing table instead of creating "
                              "one; optionally as SCHEMA.NAME")
                  ->type_name("NAME");
  const auto add = [table](CLI::Option* option) {
    option->needs(table)->group("Options of --table");
  };
  add(command.add_flag("--apply", options.apply, "Run the printed migration"));
  add(
    command.add_flag("--cpp", options.cpp,
                     "Print a C++ struct and its description; write no file"));
  for (const auto& flag : choice_flags) {
    const std::string name{flag.name};
    const std::string help{flag.help};
    if (flag.argument.empty())
      add(command.add_flag(name,
                           flag.what == choice::kind::all_queues
                             ? options.all_queues
                             : options.delete_finished,
                           help));
    else
      add(command.add_option(name, options.arguments[flag.what], help)
            ->allow_extra_args(false)
            ->type_name(std::string{flag.argument}));
  }
  return table;
}

inbox::expected<std::vector<choice>> choices_of(const adopt_options& options) {
  std::vector<choice> choices;
  for (const auto& [what, arguments] : options.arguments)
    for (const auto& argument : arguments) {
      auto parsed = parse_choice(
        *std::ranges::find(choice_flags, what, &choice_flag::what), argument);
      if (!parsed)
        return std::unexpected{parsed.error()};
      choices.push_back(std::move(*parsed));
    }
  if (options.all_queues)
    choices.push_back({.what = choice::kind::all_queues});
  if (options.delete_finished)
    choices.push_back({.what = choice::kind::delete_finished});
  return choices;
}

std::string flag_for(const choice& decision) {
  using inbox::detail::shell_word;
  const auto& flag = *std::ranges::find(choice_flags, decision.what,
                                        &choice_flag::what);
  if (flag.argument.empty())
    return std::string{flag.name};
  if (flag.takes_pair())
    return std::format("{} {}={}", flag.name, decision.name,
                       shell_word(decision.value));
  return std::format("{}{}{}", flag.name,
                     decision.name.starts_with('-') ? '=' : ' ',
                     shell_word(decision.name));
}

std::string flag_for(const inbox::adopt::answer& offered) {
  return flag_for(offered.placeholder.empty()
                    ? offered.decision
                    : offered.completed_with(offered.placeholder));
}

} // namespace inboxctl
