#include "text_table.hpp"

#include <algorithm>

#include "inbox/values/utf8.hpp"

#include "octets.hpp"

namespace inboxctl {

namespace {

struct shape {
  std::size_t width = 0;
  bool is_numbers = true;
};

bool is_number(const std::string& cell) {
  return cell.find_first_not_of("0123456789.-") == std::string::npos;
}

/// Characters of well-formed UTF-8, which is what the cells hold.
std::size_t width_of(const std::string& cell) {
  return static_cast<std::size_t>(std::count_if(
    cell.begin(), cell.end(),
    [](char c) { return (static_cast<unsigned char>(c) >> 6) != 2; }));
}

shape measure(const std::vector<std::vector<std::string>>& lines,
              std::size_t column) {
  shape s;
  for (std::size_t line = 0; line < lines.size(); ++line) {
    const auto& cell = lines[line][column];
    s.width = std::max(s.width, width_of(cell));
    s.is_numbers = s.is_numbers && (line == 0 || is_number(cell));
  }
  return s;
}

/// Escapes tabs too, which would shift the columns.
void escape_cell(std::string& cell) {
  cell = printable(cell);
  for (auto at = cell.find('\t'); at != cell.npos; at = cell.find('\t', at))
    cell.replace(at, 1, "\\x09");
}

/// Cuts long text between two characters.
std::string shortened_cell(std::string_view text) {
  constexpr std::size_t max_cell_size = 200;
  for (std::size_t size = 0; size < text.size();) {
    const auto next = std::max<std::size_t>(
      inbox::utf8_length(text.substr(size)), 1);
    if (size + next > max_cell_size)
      return std::string{text.substr(0, size)} + "...";
    size += next;
  }
  return std::string{text};
}

} // namespace

std::string aligned(std::vector<std::vector<std::string>> lines) {
  for (auto& line : lines)
    std::ranges::for_each(line, escape_cell);
  std::vector<shape> columns;
  for (std::size_t at = 0; at < lines.front().size(); ++at)
    columns.push_back(measure(lines, at));
  std::string out;
  for (const auto& line : lines) {
    std::string text;
    for (std::size_t at = 0; at < line.size(); ++at) {
      const std::string gap(columns[at].width - width_of(line[at]), ' ');
      text += columns[at].is_numbers ? gap + line[at] : line[at] + gap;
      text += "  ";
    }
    text.erase(text.find_last_not_of(' ') + 1);
    out += text + "\n";
  }
  return out;
}

std::string cell(const inbox::value_view& v) {
  if (const auto text = v.as_octets();
      text && v.kind() != inbox::value_kind::bytes)
    return printable(shortened_cell(*text));
  return v.is_null() ? "-" : v.to_display();
}

} // namespace inboxctl
