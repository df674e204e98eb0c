#include "command_line.hpp"

#include <algorithm>
#include <iostream>

#include <CLI/CLI.hpp>
#include <unistd.h>

#include "inbox/version.hpp"

#include "command.hpp"
#include "command_groups.hpp"
#include "completion.hpp"
#include "escaped_output.hpp"
#include "manual.hpp"

namespace inboxctl {

namespace {

constexpr auto about
  = "Runs and manages jobs, actors and workflows in your SQL database.";

constexpr auto example
  = "Example:\n"
    "  inboxctl init sqlite:jobs.db      # a job table and inboxctl.toml\n"
    "  inboxctl enqueue emails --payload '{\"to\":\"ada@example.org\"}'\n"
    "  inboxctl serve emails --exec ./send-mail\n"
    "For more examples, run inboxctl COMMAND --help.";

struct log_options {
  std::string level = "info";
  bool json = false;
};

void add_common(CLI::App& to, common_options& common, log_options& logs) {
  to.add_option("--config", common.config, "Configuration file")
    ->capture_default_str()
    ->type_name("FILE");
  to.add_option("--db", common.url, "Database URL; overrides the configuration")
    ->type_name("URL");
  to.add_flag("--json", common.json, "Print results as one JSON document");
  to.add_option("--log-level", logs.level, "Lowest level to log")
    ->capture_default_str()
    ->check(CLI::IsMember({"debug", "info", "warning", "error"}));
  to.add_flag("--log-json", logs.json, "Log one JSON object per line");
}

reporter::settings read(const log_options& logs) {
  using inbox::log_level;
  for (const auto level :
       {log_level::debug, log_level::info, log_level::warning})
    if (logs.level == to_string(level))
      return {level, logs.json};
  return {log_level::error, logs.json};
}

std::string one_line(std::string text) {
  std::replace(text.begin(), text.end(), '\n', ' ');
  return text;
}

std::string without_word_guard(const std::string& word) {
  return word.substr(0, word.find('\0'));
}

void remove_word_guards(CLI::App& command) {
  for (auto* option : command.get_options())
    option->transform(without_word_guard);
  for (auto* inner : command.get_subcommands({}))
    remove_word_guards(*inner);
}

/// CLI11 reads the word "[a,b]" as the list of a and b, and has no switch for
/// that. So such a word is guarded with a NUL, which no argument can contain.
void parse_literally(CLI::App& app, std::vector<std::string> words) {
  for (auto& word : words)
    if (word.starts_with('[') && word.ends_with(']'))
      word += '\0';
  remove_word_guards(app);
  // CLI11 takes the words from the back.
  app.parse(std::vector(words.rbegin(), words.rend()));
}

/// "actor ask": the names of the commands that were chosen so far.
std::string chosen_names(const CLI::App& parsed) {
  const auto chosen = parsed.get_subcommands();
  if (chosen.empty())
    return {};
  const auto inner = chosen_names(*chosen.front());
  return chosen.front()->get_name() + (inner.empty() ? "" : " " + inner);
}

/// What is wrong with a command line.
int refuse_line(const CLI::App& app, const CLI::ParseError& wrong,
                const reporter& tell) {
  const auto chosen = chosen_names(app);
  auto text = one_line(wrong.what());
  // CLI11 misses a command before it looks at the words that are none.
  if (const auto words = app.remaining(true);
      !words.empty() && text.contains("subcommand"))
    text = "there is no command \""
           + one_line(without_word_guard(words.front())) + "\"";
  tell.complain(text + "; see inboxctl " + (chosen.empty() ? "" : chosen + " ")
                + "--help");
  return static_cast<int>(exit_code::refused);
}

/// An option by its long name, of the program or of the command that was
/// chosen.
const CLI::Option* find_option(const CLI::App& in, const std::string& word) {
  if (!word.starts_with("--"))
    return nullptr;
  if (const auto* own = in.get_option_no_throw(word))
    return own;
  const auto chosen = in.get_subcommands();
  return chosen.empty() ? nullptr : find_option(*chosen.front(), word);
}

/// CLI11 takes any word for a value. With an empty variable, `--id $ID
/// --dry-run` would be no dry run. Throws as `parse` does.
void check_values(const CLI::App& parsed,
                  const std::vector<std::string>& words) {
  for (std::size_t i = 1; i < words.size(); ++i) {
    const auto* before = find_option(parsed, words[i - 1]);
    if (before && before->get_items_expected_min() > 0
        && find_option(parsed, words[i]))
      throw CLI::ArgumentMismatch{words[i - 1] + " has no value before "
                                  + words[i]};
  }
}

/// Answers what no user types: shells ask what may stand next on a line, and
/// the build for the manual page.
bool answer_tools(const CLI::App& app, const split_line& line) {
  if (line.words.empty())
    return false;
  if (line.words.front() == "manual")
    std::cout << manual(app);
  else if (line.words.front() != "complete")
    return false;
  else if (!line.exec) // the rest belongs to the program
    for (const auto& next :
         complete(app, {line.words.begin() + 1, line.words.end()}))
      std::cout << next << '\n';
  return true;
}

bool is_command_in(const CLI::App& parsed,
                   std::initializer_list<std::string_view> names) {
  return std::ranges::contains(names,
                               parsed.get_subcommands().front()->get_name())
         || std::ranges::contains(names, chosen_names(parsed));
}

/// Whether standard output is SQL, a result or another format that a program
/// reads, which must stay exact. Escapes in JSON do not change its value.
bool is_output_exact(const CLI::App& parsed, bool is_json) {
  return isatty(STDOUT_FILENO) != 1
         && (is_command_in(parsed, {"ddl", "statements", "metrics", "asyncapi"})
             || (!is_json
                 && is_command_in(
                   parsed, {"result", "enqueue", "message", "actor ask"})));
}

int carry_out(const action& chosen, const common_options& common,
              const log_options& logs) {
  const reporter tell{read(logs)};
  const auto ended = chosen({common, tell});
  if (!ended) {
    tell.complain(ended.error().to_string());
    return static_cast<int>(to_exit_code(ended.error().code()));
  }
  // A reader of our output that has gone, or a full disk, is no success.
  if (!std::cout.flush()) {
    tell.complain("the results could not be written to standard output");
    return static_cast<int>(exit_code::failed);
  }
  return static_cast<int>(*ended);
}

} // namespace

split_line split_exec(std::vector<std::string> words) {
  const auto serve = std::ranges::find_if(
    words, [](const auto& word) { return word == "serve" || word == "node"; });
  const auto exec = std::find(serve, words.end(), "--exec");
  if (exec == words.end())
    return {std::move(words), std::nullopt};
  std::vector<std::string> program(exec + 1, words.end());
  words.erase(exec, words.end());
  return {std::move(words), std::move(program)};
}

int run_command_line(std::vector<std::string> words) {
  auto line = split_exec(std::move(words));
  common_options common;
  log_options logs;
  action chosen;
  CLI::App app{about, "inboxctl"};
  app.footer(example);
  app.set_version_flag("--version", "inboxctl " INBOX_VERSION_STRING,
                       "Print the version and exit");
  app.require_subcommand(1);
  add_common(app, common, logs);
  add_init(app, chosen);
  add_migrate(app, chosen);
  add_serve(app, chosen, line.exec);
#ifdef INBOXCTL_WITH_NODES
  add_node(app, chosen, line.exec);
#endif
  add_enqueue(app, chosen);
  add_stats(app, chosen);
  add_top(app, chosen);
  add_metrics(app, chosen);
  add_list(app, chosen);
  add_show(app, chosen);
  add_result(app, chosen);
#ifdef INBOXCTL_WITH_MONITOR
  add_ui(app, chosen);
#endif
  add_pause(app, chosen);
  add_resume(app, chosen);
  add_cancel(app, chosen);
  add_actor(app, chosen);
  add_signal(app, chosen);
  add_mail(app, chosen);
  add_erase(app, chosen);
  add_wake(app, chosen);
  add_redrive(app, chosen);
  add_release(app, chosen);
  add_move(app, chosen);
  add_prune(app, chosen);
  add_relay(app, chosen);
  add_outbox(app, chosen);
  add_ingest(app, chosen);
  add_schedule(app, chosen);
  add_ddl(app, chosen);
  add_asyncapi(app, chosen);
  add_doctor(app, chosen);
  add_check(app, chosen);
  add_statements(app, chosen);
  // The common options may stand anywhere, also behind the command.
  for (auto* command : app.get_subcommands({}))
    command->fallthrough();
  app.formatter_fn([](const CLI::App* program, const auto&, auto) {
    return program_help(*program);
  });
  if (answer_tools(app, line))
    return static_cast<int>(exit_code::success);
  try {
    parse_literally(app, line.words);
    check_values(app, line.words);
  } catch (const CLI::Success& told) { // --help or --version
    return app.exit(told);
  } catch (const CLI::ParseError& wrong) {
    return refuse_line(app, wrong, reporter{read(logs)});
  }
  // Producers and workers create queues, and should not pay for the query.
  common.expects_known_queues = is_command_in(
    app, {"pause", "resume", "stats", "top", "doctor", "list", "show", "cancel",
          "redrive", "release", "wake", "move", "prune", "mail", "result",
          "signal", "message", "erase", "actor"});
  std::optional<escaped_output> escaped;
  if (!is_output_exact(app, common.json))
    escaped.emplace(std::cout, common.json);
  return carry_out(chosen, common, logs);
}

} // namespace inboxctl
