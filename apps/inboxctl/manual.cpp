#include "manual.hpp"

#include <cctype>
#include <sstream>

#include <CLI/CLI.hpp>

#include "inbox/version.hpp"

#include "command_groups.hpp"

namespace inboxctl {

namespace {

constexpr auto closing = ".SH EXIT STATUS\n"
                         ".TP\n"
                         "0\n"
                         "Success.\n"
                         ".TP\n"
                         "1\n"
                         "A problem with a server, a table or a program.\n"
                         ".TP\n"
                         "2\n"
                         "The command line or the configuration is wrong.\n"
                         ".SH FILES\n"
                         ".TP\n"
                         ".I inboxctl.toml\n"
                         "The configuration, in the current folder unless "
                         "\\-\\-config names another one.\n"
                         ".TP\n"
                         ".I inboxctl.example.toml\n"
                         "Every configuration key with its meaning, in "
                         "share/inboxctl beside the program's own folder.\n";

/// "Counts rows." as it stands behind a name: "counts rows".
std::string as_phrase(std::string sentence) {
  sentence.front() = static_cast<char>(std::tolower(sentence.front()));
  sentence.pop_back();
  return sentence;
}

/// One line of text, none of which man takes for a command.
std::string plain(const std::string& line) {
  std::string safe = line.starts_with('.') || line.starts_with('\'') ? "\\&"
                                                                     : "";
  for (const char c : line)
    if (c == '\\')
      safe += "\\e";
    else if (c == '-')
      safe += "\\-";
    else
      safe += c;
  return safe;
}

/// Text of several lines. Those that are indented keep their layout.
void write_text(std::ostream& out, const std::string& text) {
  std::istringstream lines{text};
  bool is_example = false;
  for (std::string line; std::getline(lines, line);) {
    if (line.starts_with("  ") != is_example)
      out << (is_example ? ".EE\n.PP\n" : ".PP\n.EX\n");
    is_example = line.starts_with("  ");
    out << (line.empty() ? ".PP" : plain(line)) << '\n';
  }
  if (is_example)
    out << ".EE\n";
}

void write_options(std::ostream& out, const CLI::App& command) {
  const CLI::Formatter help;
  for (const auto* option : command.get_options()) {
    if (option == command.get_help_ptr() && command.get_parent() != nullptr)
      continue; // said once, for the program
    const bool is_positional = option->get_positional();
    out << ".TP\n\\fB" << plain(help.make_option_name(option, is_positional))
        << "\\fR" << plain(help.make_option_opts(option)) << '\n'
        << plain(help.make_option_desc(option)) << '\n';
  }
}

/// A command, and those below it.
void write_command(std::ostream& out, const CLI::App& command,
                   const std::string& above) {
  const auto name = above + ' ' + command.get_name();
  const auto usage = CLI::Formatter{}.make_usage(&command, name);
  out << ".SS " << plain(usage.substr(usage.find(name)));
  write_text(out, command.get_description() + ".\n");
  write_options(out, command);
  // A command without an example has the one of the command above.
  if (command.get_footer() != command.get_parent()->get_footer()) {
    out << ".PP\n";
    write_text(out, command.get_footer());
  }
  for (const auto* below : command.get_subcommands({}))
    write_command(out, *below, name);
}

} // namespace

std::string manual(const CLI::App& program) {
  std::ostringstream out;
  out << ".TH INBOXCTL 1 \"\" \"inboxctl " INBOX_VERSION_STRING "\"\n"
      << ".nh\n.ad l\n.SH NAME\ninboxctl \\- "
      << plain(as_phrase(program.get_description()))
      << "\n.SH SYNOPSIS\n.B inboxctl\n[OPTIONS] COMMAND ...\n"
      << ".SH DESCRIPTION\n";
  write_text(out, program.get_footer());
  out << ".SH OPTIONS\n"
         "Options may appear anywhere on the command line.\n";
  write_options(out, program);
  for (const auto& [title, commands] : command_groups()) {
    out << ".SH COMMANDS: " << title << '\n';
    for (const auto& listed : commands)
      if (const auto* command = find_command(program, listed.name))
        write_command(out, *command, program.get_name());
  }
  out << closing;
  return out.str();
}

} // namespace inboxctl
