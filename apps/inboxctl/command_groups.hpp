#pragma once

#include <span>
#include <string>
#include <string_view>

#include <CLI/App.hpp>

namespace inboxctl {

struct listed_command {
  std::string_view name;
  std::string_view summary; ///< short enough for one of two columns
};

/// The commands for one task.
struct command_group {
  std::string_view title;
  std::span<const listed_command> commands;
};

/// In the order of the help and the man page. A build may lack some commands.
std::span<const command_group> command_groups();

/// Null if the program has no such command.
const CLI::App* find_command(const CLI::App& program, std::string_view name);

/// The text of `inboxctl --help`. It ends with the commands, which fit into 24
/// lines of 80 columns.
std::string program_help(const CLI::App& program);

} // namespace inboxctl
