#include "adopt/questions.hpp"

#include <charconv>
#include <format>
#include <iostream>

#include <unistd.h>

#include "adopt/options.hpp"
#include "json_text.hpp"

namespace inboxctl {

namespace {

namespace adopt = inbox::adopt;

std::string question_text(const adopt::question& asked, bool is_numbered) {
  std::size_t width = 0;
  for (const auto& offered : asked.answers)
    width = std::max(width, flag_for(offered).size());
  auto text = "\n" + wrap_paragraph("", asked.text);
  std::size_t number = 0;
  for (const auto& offered : asked.answers)
    text += wrap_paragraph(
      std::format("  {}{:{}}  ",
                  is_numbered ? std::format("{}) ", ++number) : "",
                  flag_for(offered), width),
      offered.effect);
  return text;
}

/// @returns nothing for an empty line, and at the end of input.
std::optional<std::string> prompt_for_line(const reporter& tell,
                                           const std::string& prompt) {
  tell.draw(prompt);
  std::string line;
  if (!std::getline(std::cin, line) || line.empty())
    return std::nullopt;
  return line;
}

std::optional<adopt::choice> ask_user(const adopt::question& asked,
                                      const reporter& tell) {
  tell.draw(question_text(asked, true));
  const auto prompt = std::format("Choose 1 to {}, or press Enter to stop: ",
                                  asked.answers.size());
  while (const auto line = prompt_for_line(tell, prompt)) {
    std::size_t number = 0;
    const auto* end = line->data() + line->size();
    if (std::from_chars(line->data(), end, number).ptr != end || number < 1
        || number > asked.answers.size())
      continue;
    const auto& offered = asked.answers[number - 1];
    if (offered.placeholder.empty())
      return offered.decision;
    if (auto text = prompt_for_line(tell, offered.placeholder + ": "))
      return offered.completed_with(std::move(*text));
  }
  return std::nullopt;
}

bool can_ask(const adopt::plan& proposed, const surroundings& with) {
  return !with.options.json && isatty(STDIN_FILENO) == 1
         && isatty(STDERR_FILENO) == 1 && !proposed.questions.empty()
         && std::ranges::none_of(proposed.questions, [](const auto& asked) {
              return asked.answers.empty();
            });
}

json question_json(const adopt::question& asked) {
  auto answers = json::array();
  for (const auto& offered : asked.answers)
    answers.push_back(
      {{"flag", flag_for(offered)}, {"effect", offered.effect}});
  return {{"text", asked.text}, {"answers", std::move(answers)}};
}

} // namespace

inbox::expected<adopt::plan> plan_with_user(adopt::adoption& table,
                                            std::vector<adopt::choice> choices,
                                            const surroundings& with) {
  auto proposed = table.make_plan(choices);
  std::string flags;
  while (proposed && can_ask(*proposed, with)) {
    const auto decision = ask_user(proposed->questions.front(), with.tell);
    if (!decision)
      break;
    choices.push_back(*decision);
    if (auto next = table.make_plan(choices)) {
      proposed = std::move(next);
      flags.append(" ").append(flag_for(*decision));
    } else if (next.error().code() == inbox::errc::invalid_setting
               || next.error().code() == inbox::errc::invalid_description) {
      with.tell.complain(next.error().message());
      choices.pop_back();
    } else {
      return next;
    }
  }
  if (!flags.empty())
    with.tell.say("\nTo give these answers next time, add:" + flags + "\n");
  return proposed;
}

void print_questions(const adopt::plan& proposed, const surroundings& with) {
  const auto name = proposed.table.qualified();
  const auto count = proposed.questions.size();
  with.tell.complain(std::format(
    "{}: a guess could run or delete the wrong rows, so nothing was written or "
    "changed. Repeat the command with a flag for {}.",
    name, count == 1 ? "this question" : "each of these questions"));
  auto questions = json::array();
  for (const auto& asked : proposed.questions)
    if (with.options.json)
      questions.push_back(question_json(asked));
    else
      with.tell.draw(question_text(asked, false));
  if (with.options.json)
    std::cout << document({{"table", name}, {"questions", questions}});
}

std::string wrap_paragraph(std::string_view prefix, std::string_view text) {
  constexpr std::size_t columns = 80;
  constexpr std::size_t least_width = 30;
  const auto width = columns - std::min(prefix.size(), columns - least_width);
  std::string lines{prefix};
  while (text.size() > width) {
    auto cut = text.rfind(' ', width);
    cut = cut == text.npos ? text.find(' ') : cut;
    if (cut == text.npos)
      break;
    lines.append(text.substr(0, cut)).append("\n").append(prefix.size(), ' ');
    text.remove_prefix(cut + 1);
  }
  return lines.append(text).append("\n");
}

} // namespace inboxctl
