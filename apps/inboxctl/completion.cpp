#include "completion.hpp"

#include <sstream>

#include <CLI/CLI.hpp>

#include "inbox/settings.hpp"

#include "command_groups.hpp"

namespace inboxctl {

namespace {

/// Where the word that is being typed stands.
struct place {
  const CLI::App* command;
  const CLI::Option* value_of
    = nullptr; ///< The option before it wants a value.
  std::string config;
};

/// The option of that name; those of a command above count as well.
const CLI::Option* find(const CLI::App* command, const std::string& name) {
  for (; command != nullptr; command = command->get_parent())
    if (const auto* option = command->get_option_no_throw(name))
      return option;
  return nullptr;
}

place walk(const CLI::App& program, const std::vector<std::string>& words) {
  place at{&program, nullptr,
           program.get_option("--config")->get_default_str()};
  for (const auto& word : words) {
    if (word == "=") // bash gives --state=ready as three words
      continue;
    if (at.value_of != nullptr) {
      if (at.value_of->get_single_name() == "config")
        at.config = word;
      at.value_of = nullptr;
    } else if (word.starts_with('-')) {
      const auto* option = find(at.command, word);
      if (option != nullptr && option->get_items_expected_max() > 0)
        at.value_of = option;
    } else if (const auto* below = find_command(*at.command, word)) {
      at.command = below;
    }
  }
  return at;
}

/// The words in "TEXT:{ready,delayed}", which is how an option tells its own.
std::vector<std::string> values_of(const CLI::Option& option) {
  const auto type = option.get_type_name();
  const auto from = type.find('{');
  if (from == std::string::npos)
    return {};
  std::vector<std::string> values;
  std::istringstream rest{type.substr(from + 1, type.find('}') - from - 1)};
  for (std::string value; std::getline(rest, value, ',');)
    values.push_back(value);
  return values;
}

std::vector<std::string> options_of(const CLI::App* command) {
  std::vector<std::string> options;
  for (; command != nullptr; command = command->get_parent())
    for (const auto* option : command->get_options())
      for (const auto& name : option->get_lnames())
        options.push_back("--" + name + '\t' + option->get_description());
  return options;
}

/// The queues and outboxes that a command takes. A configuration that does not
/// read has none; the environment that it wants may be a service's own.
std::vector<std::string> names_for(const CLI::App& command,
                                   const std::string& file) {
  const auto takes = [&command](const char* name) {
    return command.get_option_no_throw(name) != nullptr;
  };
  std::vector<std::string> names;
  const auto config = inbox::read_configuration(
    file, [](const auto& name) { return name; });
  if (config && (takes("QUEUE") || takes("NAME")))
    for (const auto& q : config->queues)
      names.push_back(q.queue.name + "\tqueue");
  if (config && (takes("OUTBOX") || takes("NAME")))
    for (const auto& o : config->outboxes)
      names.push_back(o.records.queue.name + "\toutbox");
  return names;
}

std::vector<std::string> next(const place& at, const std::string& begun) {
  if (at.value_of != nullptr)
    return values_of(*at.value_of);
  if (begun.starts_with('-'))
    return options_of(at.command);
  auto words = names_for(*at.command, at.config);
  for (const auto* below : at.command->get_subcommands({}))
    words.push_back(below->get_name() + '\t' + below->get_description());
  return words;
}

} // namespace

std::vector<std::string> complete(const CLI::App& program,
                                  std::vector<std::string> words) {
  if (words.empty())
    return {};
  const auto begun = words.back() == "=" ? "" : words.back();
  words.pop_back();
  auto found = next(walk(program, words), begun);
  std::erase_if(
    found, [&begun](const auto& word) { return !word.starts_with(begun); });
  return found;
}

} // namespace inboxctl
