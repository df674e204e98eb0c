// Breaks a statement into indented lines. It changes only white space.
#pragma once

#include <algorithm>
#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

namespace inbox::test {

class sql_layout {
public:
  explicit sql_layout(std::string_view sql) { put_clauses(sql, 0); }

  [[nodiscard]] const std::vector<std::string>& lines() const { return lines_; }

private:
  using text = std::string_view;
  static constexpr std::size_t width = 100;

  /// The end of the character, quoted text or parentheses that begin at `at`.
  static std::size_t end_of_unit(text sql, std::size_t at) {
    if (sql[at] == '\'')
      return sql.find('\'', at + 1) + 1;
    if (sql[at++] != '(')
      return at;
    while (sql.at(at) != ')')
      at = end_of_unit(sql, at);
    return at + 1;
  }

  /// Splits at the first space of each separator that is outside parentheses.
  static std::vector<text> split(text sql,
                                 std::initializer_list<text> separators) {
    std::vector<text> parts;
    std::size_t begin = 0;
    for (std::size_t at = 0; at < sql.size(); at = end_of_unit(sql, at))
      for (const auto separator : separators)
        if (at >= begin && sql.substr(at).starts_with(separator)
            && !sql.substr(0, at).ends_with("IS DISTINCT")) {
          const auto space = at + separator.find(' ');
          parts.push_back(sql.substr(begin, space - begin));
          begin = space + 1;
        }
    parts.push_back(sql.substr(begin));
    return parts;
  }

  [[nodiscard]] bool fits(text part, std::size_t spaces = 0) const {
    return lines_.back().size() + spaces + part.size() < width;
  }

  void begin_line(std::size_t indent) { lines_.emplace_back(indent, ' '); }

  void put_clauses(text sql, std::size_t indent) {
    const auto clauses = indent + sql.size() < width
                           ? std::vector{sql}
                           : split(sql,
                                   {" SELECT ", " FROM ", " WHERE ",
                                    " ORDER BY ", " UNION ALL ", " RETURNING ",
                                    " SET ", " VALUES ", " CROSS JOIN ",
                                    " STRAIGHT_JOIN ", " OR ("});
    for (const auto clause : clauses) {
      begin_line(indent);
      const auto word = clause.substr(0, clause.find(' '));
      const bool is_keyword = std::ranges::all_of(
        word, [](char c) { return c >= 'A' && c <= 'Z'; });
      put_terms(clause, is_keyword ? indent + 2 : indent);
    }
  }

  void put_terms(text clause, std::size_t indent) {
    bool follows_block = false;
    for (const auto term :
         split(clause, {", ", " AND ", " OR ", " WHEN ", " ELSE ", " || ",
                        " LIMIT ", " FOR "})) {
      if (term.data() != clause.data()) {
        if (!follows_block && fits(term, 1))
          lines_.back() += ' ';
        else
          begin_line(indent);
      }
      const auto lines_before = lines_.size();
      put_term(term);
      follows_block = lines_.size() > lines_before;
    }
  }

  /// Long parentheses get lines of their own.
  void put_term(text term) {
    const auto indent = std::min(lines_.back().find_first_not_of(' '),
                                 lines_.back().size());
    while (!term.empty()) {
      const auto unit = term.substr(0, end_of_unit(term, 0));
      term.remove_prefix(unit.size());
      if (unit.front() != '(' || unit.size() < width / 3 || fits(unit)) {
        lines_.back() += unit;
        continue;
      }
      lines_.back() += '(';
      put_clauses(unit.substr(1, unit.size() - 2), indent + 2);
      lines_.back() += ')';
    }
  }

  std::vector<std::string> lines_;
};

} // namespace inbox::test
