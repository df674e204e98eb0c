#include "inbox/test/not_served.hpp"

#include <algorithm>
#include <fstream>
#include <iomanip>
#include <sstream>
#include <stdexcept>

namespace inbox::test {

namespace {

/// "all", a cell, a database or a form.
bool covers(std::string_view where, std::string_view cell) {
  const auto dash = cell.find('-');
  return where == "all" || where == cell || where == cell.substr(0, dash)
         || where == cell.substr(dash + 1);
}

std::vector<std::string> split(const std::string& list) {
  std::vector<std::string> parts;
  std::istringstream in{list};
  for (std::string part; std::getline(in, part, ',');)
    parts.push_back(part);
  return parts;
}

bool names_a_cell(std::string_view where) {
  return std::ranges::any_of(
    cells, [&](cell c) { return covers(where, to_string(c)); });
}

} // namespace

not_served_list::not_served_list(const std::string& file) {
  std::ifstream in{file};
  if (!in)
    throw std::runtime_error{"cannot read " + file};
  for (std::string text; std::getline(in, text);) {
    if (text.empty() || text.front() == '#')
      continue;
    std::istringstream words{text};
    line l;
    words >> l.number >> l.where >> std::ws;
    if (words.peek() == '"')
      words >> std::quoted(l.sentence) >> std::ws;
    std::getline(words, l.reason);
    if (l.reason.empty())
      throw std::runtime_error{file + ": no reason in \"" + text + "\""};
    for (const auto& where : split(l.where)) {
      if (!names_a_cell(where))
        throw std::runtime_error{file + ": \"" + where
                                 + "\" is no cell, database or form in \""
                                 + text + "\""};
      lines_.push_back({l.number, where, l.reason, l.sentence});
    }
  }
}

std::optional<std::string>
not_served_list::reason(std::string_view number, cell where,
                        std::string_view sentence) const {
  for (const auto& l : lines_)
    if (l.number == number && covers(l.where, to_string(where))
        && (l.sentence.empty() || l.sentence == sentence))
      return l.reason;
  return std::nullopt;
}

const not_served_list& not_served() {
  static const not_served_list list{INBOX_NOT_SERVED};
  return list;
}

} // namespace inbox::test
