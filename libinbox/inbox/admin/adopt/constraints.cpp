#include "inbox/admin/adopt/constraints.hpp"

#include <cctype>

#include "inbox/admin/adopt/vocabulary.hpp"
#include "inbox/values/text/letter_case.hpp"

namespace inbox::adopt {

namespace {

struct sql_token {
  enum class kind : std::uint8_t { word, quoted_name, constant, symbol };
  kind what = kind::symbol;
  std::string text;

  bool is(char symbol) const {
    return what == kind::symbol && text.front() == symbol;
  }
};

bool is_word_byte(unsigned char c) {
  return c >= 0x80 || c == '_' || std::isalnum(c) != 0;
}

bool starts_with_number(std::string_view sql) {
  sql.remove_prefix(sql.starts_with('-') ? 1 : 0);
  return !sql.empty() && sql.front() >= '0' && sql.front() <= '9';
}

/// Removes quoted text from the front of `sql`. A doubled quote stands for one.
std::string take_quoted(std::string_view& sql) {
  const char mark = sql.front();
  std::string text;
  std::size_t at = 1;
  for (; at < sql.size(); ++at) {
    if (sql[at] == mark) {
      ++at;
      if (at == sql.size() || sql[at] != mark)
        break;
    }
    text += sql[at];
  }
  sql.remove_prefix(std::min(at, sql.size()));
  return text;
}

sql_token take_token(std::string_view& sql) {
  using enum sql_token::kind;
  const char first = sql.front();
  if (first == '\'' || first == '"' || first == '`')
    return {.what = first == '\'' ? constant : quoted_name,
            .text = take_quoted(sql)};
  const auto what = starts_with_number(sql) ? constant
                    : is_word_byte(first)   ? word
                                            : symbol;
  std::size_t length = 1;
  while (what != symbol && length < sql.size() && is_word_byte(sql[length]))
    ++length;
  sql_token token{.what = what, .text = std::string{sql.substr(0, length)}};
  sql.remove_prefix(length);
  return token;
}

std::vector<sql_token> tokenize(std::string_view sql) {
  const auto skip_past = [&sql](std::string_view end) {
    const auto at = sql.find(end);
    sql.remove_prefix(at == sql.npos ? sql.size() : at + end.size());
  };
  std::vector<sql_token> tokens;
  while (!sql.empty())
    if (sql.starts_with("--"))
      skip_past("\n");
    else if (sql.starts_with("/*"))
      skip_past("*/");
    else if (std::isspace(static_cast<unsigned char>(sql.front())) != 0)
      sql.remove_prefix(1);
    else
      tokens.push_back(take_token(sql));
  return tokens;
}

/// The tokens up to the parenthesis that closes the first one.
std::span<const sql_token> enclosed(std::span<const sql_token> tokens) {
  int depth = 0;
  for (std::size_t at = 0; at < tokens.size(); ++at) {
    depth += static_cast<int>(tokens[at].is('('))
             - static_cast<int>(tokens[at].is(')'));
    if (depth <= 0)
      return tokens.first(at);
  }
  return tokens;
}

bool names_column(const sql_token& token, const column_survey& column) {
  return (token.what == sql_token::kind::word
          || token.what == sql_token::kind::quoted_name)
         && equal_ignoring_case(token.text, column.name());
}

/// Whether a token can be part of `IN (...)`, `= ANY (ARRAY[...])` or
/// `= ... OR`, with the casts and character sets that servers add.
bool is_list_syntax(const sql_token& token) {
  if (token.what == sql_token::kind::symbol)
    return token.text.find_first_of("()[],=:") == 0;
  return token.what == sql_token::kind::word
         && is_one_of(token.text, "in any array or is null e text character "
                                  "varying bpchar integer smallint bigint "
                                  "utf8mb4 utf8mb3 latin1");
}

void read_check(std::span<const sql_token> clause, column_survey& column) {
  std::vector<std::string> labels;
  bool is_named = false;
  bool is_list = true;
  for (const auto& token : clause)
    if (names_column(token, column))
      is_named = true;
    else if (token.what == sql_token::kind::constant)
      labels.push_back(token.text);
    else
      is_list = is_list && is_list_syntax(token);
  column.is_checked = column.is_checked || is_named;
  if (is_named && is_list && !labels.empty()
      && (column.labels.empty() || labels.size() < column.labels.size()))
    column.labels = std::move(labels);
}

} // namespace

void read_checks(std::string_view sql, std::vector<column_survey>& columns) {
  const auto tokens = tokenize(sql);
  for (std::size_t at = 0; at < tokens.size(); ++at)
    if (tokens[at].what == sql_token::kind::word
        && is_one_of(tokens[at].text, "check"))
      for (auto& column : columns)
        read_check(enclosed(std::span{tokens}.subspan(at + 1)), column);
}

std::optional<std::string> constant_of(std::string_view default_sql) {
  auto sql = default_sql;
  sql.remove_prefix(std::min(sql.find_first_not_of('('), sql.size()));
  if (sql.starts_with('\'') || sql.starts_with('"'))
    return take_quoted(sql);
  // MySQL reports a text default without quotes.
  sql = sql.substr(0, std::min(sql.find(')'), sql.find("::")));
  if (sql.empty() || sql.find('(') != sql.npos || is_one_of(sql, "null"))
    return std::nullopt;
  return std::string{sql};
}

} // namespace inbox::adopt
