#include "inbox/settings/section.hpp"

#include <algorithm>
#include <limits>

namespace inbox::settings {

namespace {

const node::members nothing;

std::string needs_unit(std::string_view key, const node& given) {
  const std::string name{key};
  const auto* number = std::get_if<std::int64_t>(&given.held);
  if (number && *number >= 0)
    return name + " needs a unit; for seconds, write " + name + " = \""
           + std::to_string(*number)
           + "s\" (the units are us, ms, s, m, h, d and w)";
  return name + " must be a number and a unit in quotes, as in " + name
         + " = \"30s\"";
}

/// TOML reads [outbox.video.uploaded] as the table "uploaded" in the outbox
/// "video". Empty if the unknown key cannot be a part of the section's name.
std::string quoting_hint(const std::string& path, const std::string& name,
                         const node::member& unknown) {
  const auto kind = path.substr(0, path.find('.'));
  const auto* inside = std::get_if<node::members>(&unknown.value.held);
  if (!inside || kind == "standard_table" || path != kind + "." + name)
    return {};
  if (unknown.key == "custom" || unknown.key == "own")
    return "custom SQL goes into [" + path
           + ".custom], and needs a table of your own; ";
  auto dotted = name + "." + unknown.key;
  while (inside->size() == 1) {
    const auto& only = inside->front();
    inside = std::get_if<node::members>(&only.value.held);
    if (!inside)
      break;
    dotted += "." + only.key;
  }
  return "if it is part of the name, write [" + kind + ".\"" + dotted + "\"]; ";
}

} // namespace

section::section(const std::string& file, std::string name, const node& from)
  : file_{&file}, name_{std::move(name)}, line_{from.line} {
  key_ = name_.substr(name_.rfind('.') + 1);
  members_ = std::get_if<node::members>(&from.held);
  if (members_)
    return;
  members_ = &nothing;
  fault_ = fault_at(
    file, line_,
    name_ + " must be a table; write [" + name_ + "] and its keys below");
}

void section::read(std::string_view key, std::string& into) {
  if (const auto* found = ask(key)) {
    if (const auto* text = std::get_if<std::string>(&found->held))
      into = *text;
    else
      refuse(key, std::string{key} + " must be a string; put it in quotes");
  }
}

void section::read(std::string_view key, bool& into) {
  if (const auto* found = ask(key)) {
    if (const auto* flag = std::get_if<bool>(&found->held))
      into = *flag;
    else
      refuse(key, std::string{key} + " must be true or false, without quotes");
  }
}

void section::read(std::string_view key, double& into) {
  if (const auto* found = ask(key)) {
    if (const auto* real = std::get_if<double>(&found->held))
      into = *real;
    else if (const auto* whole = std::get_if<std::int64_t>(&found->held))
      into = static_cast<double>(*whole);
    else
      refuse(key, std::string{key} + " must be a number, without quotes");
  }
}

void section::read(std::string_view key, value& into) {
  if (const auto* found = ask(key)) {
    if (const auto* text = std::get_if<std::string>(&found->held))
      into = *text;
    else if (const auto* whole = std::get_if<std::int64_t>(&found->held))
      into = *whole;
    else
      refuse(key, std::string{key} + " is a string or a whole number");
  }
}

void section::read(std::string_view key, std::vector<std::string>& into) {
  const auto* found = ask(key);
  if (!found)
    return;
  const auto* list = std::get_if<node::list>(&found->held);
  const auto is_text = [](const node& element) {
    return std::holds_alternative<std::string>(element.held);
  };
  if (!list || !std::all_of(list->begin(), list->end(), is_text))
    return refuse(key,
                  std::string{key}
                    + " must be a list of strings, such as [\"one\", \"two\"]");
  into.clear();
  for (const auto& element : *list)
    into.push_back(std::get<std::string>(element.held));
}

void section::read_one_or_more(std::string_view key,
                               std::vector<std::string>& into) {
  const auto* found = find(key);
  if (found && std::holds_alternative<std::string>(found->held))
    read(key, into.emplace_back());
  else
    read(key, into);
}

void section::read(std::string_view key, std::uint32_t& into,
                   std::uint32_t least) {
  const auto* found = ask(key);
  if (!found)
    return;
  const auto* number = std::get_if<std::int64_t>(&found->held);
  if (!number || *number < least
      || *number > std::numeric_limits<std::uint32_t>::max())
    return refuse(key, std::string{key} + " must be a whole number, "
                         + std::to_string(least) + " or more"
                         + (number ? "; it is " + std::to_string(*number)
                                   : std::string{", without quotes"}));
  into = static_cast<std::uint32_t>(*number);
}

void section::read(std::string_view key, duration& into, duration least) {
  if (const auto* found = find(key);
      found && !std::holds_alternative<std::string>(found->held))
    return refuse(key, needs_unit(key, *ask(key)));
  std::string text;
  read(key, text);
  if (!has(key) || fault_)
    return;
  const auto parsed = parse_duration(text);
  if (!parsed)
    return refuse(key, std::string{key} + ": " + parsed.error().message());
  if (*parsed < least)
    return refuse(key, std::string{key} + " is " + text
                         + "; it must be at least " + to_string(least));
  into = *parsed;
}

std::vector<section> section::sections() {
  std::vector<section> inside;
  for (const auto& [key, member] : *members_) {
    legal_.push_back(key);
    inside.emplace_back(*file_, name_ + "." + key, member);
    inside.back().key_ = key;
  }
  return inside;
}

std::vector<std::string_view> section::keys() const {
  std::vector<std::string_view> all;
  for (const auto& [key, member] : *members_)
    all.push_back(key);
  return all;
}

std::optional<section> section::inner(std::string_view key) {
  const auto* found = ask(key);
  if (!found)
    return std::nullopt;
  const auto name = name_.empty() ? std::string{key}
                                  : name_ + "." + std::string{key};
  return section{*file_, name, *found};
}

std::string section::where(std::string_view key) const {
  return *file_ + ":" + std::to_string(line(key));
}

void section::refuse(std::string_view key, std::string why, errc code) {
  if (!fault_)
    fault_ = fault_at(*file_, line(key), named(std::move(why)), code);
}

void section::take(expected<void> of_inner) {
  if (!of_inner && !fault_)
    fault_ = std::move(of_inner).error();
}

expected<void> section::finish() const {
  // A misspelt key first: it may be why another one seems to be missing.
  if (auto checked = check_keys(); !checked)
    return checked;
  if (fault_)
    return std::unexpected(*fault_);
  return {};
}

expected<void> section::check_keys() const {
  for (const auto& member : *members_)
    if (std::find(legal_.begin(), legal_.end(), member.key) == legal_.end())
      return std::unexpected(
        fault_at(*file_, member.value.line,
                 named("unknown key \"" + member.key + "\"; "
                       + quoting_hint(name_, key_, member)
                       + "legal keys: " + comma_list(legal_))));
  return {};
}

const node* section::find(std::string_view key) const {
  for (const auto& [name, member] : *members_)
    if (name == key)
      return &member;
  return nullptr;
}

const node* section::ask(std::string_view key) {
  legal_.push_back(key);
  return find(key);
}

std::uint32_t section::line(std::string_view key) const {
  const auto* found = find(key);
  return found ? found->line : line_;
}

std::string section::named(std::string why) const {
  return name_.empty() ? why : "[" + name_ + "] " + why;
}

failure fault_at(const std::string& file, std::uint32_t line, std::string why,
                 errc code) {
  const auto place = line == 0 ? file : file + ":" + std::to_string(line);
  return failure{code, place + ": " + std::move(why)};
}

} // namespace inbox::settings
