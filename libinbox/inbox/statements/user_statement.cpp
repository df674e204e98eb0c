#include "inbox/statements/user_statement.hpp"

#include <algorithm>
#include <array>
#include <cctype>

#include "inbox/statements/detail/dialect_traits.hpp"
#include "inbox/table/custom_text.hpp"
#include "inbox/values/text/letter_case.hpp"

namespace inbox {

namespace {

bool is_sql_word_byte(char byte) {
  const auto code = static_cast<unsigned char>(byte);
  return std::isalnum(code) != 0 || byte == '_' || byte == '$' || code > 127;
}

/// Splits SQL into comments, quoted texts, words and single characters.
class sql_tokens {
public:
  sql_tokens(const dialect& sql, std::string_view text)
    : rest_{text}, traits_{traits_of(sql)} {}

  /// Empty at the end.
  std::string_view next() {
    last_ = rest_.substr(0, rest_.empty() ? 0 : next_size());
    rest_.remove_prefix(last_.size());
    return last_;
  }

  /// Whether the last token is a comment or white space.
  [[nodiscard]] bool is_blank() const {
    return last_.starts_with("--") || last_.starts_with("/*")
           || (traits_.has_hash_comments && last_.starts_with('#'))
           || std::isspace(static_cast<unsigned char>(last_.front())) != 0;
  }

private:
  [[nodiscard]] std::size_t quoted_size() const {
    const bool has_escapes = traits_.has_backslash_escapes
                               ? rest_.front() != '`'
                               : last_ == "E" || last_ == "e";
    return detail::past_quoted(rest_, 0, has_escapes);
  }

  [[nodiscard]] std::size_t next_size() const {
    const char first = rest_.front();
    if (rest_.starts_with("--") || (traits_.has_hash_comments && first == '#'))
      return detail::past(rest_, 1, "\n");
    if (rest_.starts_with("/*"))
      return detail::past(rest_, 2, "*/");
    if (first == '\'' || first == '"' || first == '`')
      return quoted_size();
    if (first != '?' && !is_sql_word_byte(first))
      return 1;
    const auto word = rest_.substr(
      0, std::ranges::find_if_not(rest_.substr(1), is_sql_word_byte)
           - rest_.begin());
    if (first == '?') // SQLite numbers them as ?1
      return std::min(word.find_first_not_of("0123456789", 1), word.size());
    const auto tag = word.find('$', 1);
    if (traits_.has_dollar_quotes && first == '$'
        && tag != std::string_view::npos)
      return detail::past(rest_, tag + 1, word.substr(0, tag + 1));
    return word.size();
  }

  std::string_view rest_;
  std::string_view last_;
  const dialect_traits& traits_;
};

/// Any other statement may commit, as DDL does on MySQL.
bool stays_in_transaction(std::string_view first_word) {
  constexpr std::array<std::string_view, 7> verbs{
    "insert", "update", "delete", "replace", "merge", "select", "with"};
  return std::ranges::any_of(verbs, [first_word](std::string_view verb) {
    return equal_ignoring_case(first_word, verb);
  });
}

bool is_numbered_placeholder(std::string_view token) {
  return token.size() > 1 && (token.front() == '$' || token.front() == '?')
         && std::isdigit(static_cast<unsigned char>(token[1])) != 0;
}

} // namespace

expected<std::string> to_native_statement(const dialect& sql,
                                          std::string_view text,
                                          std::size_t values) {
  sql_tokens tokens{sql, text};
  std::string native;
  std::string_view verb;
  std::size_t marks = 0;
  bool is_numbered = false;
  auto end = std::string_view::npos; // SQLite takes no comment after a ";"
  for (auto token = tokens.next(); !token.empty(); token = tokens.next()) {
    if (token == ";")
      end = std::min<std::size_t>(end, token.data() - text.data());
    else if (end != std::string_view::npos && !tokens.is_blank())
      return refuse(errc::statement,
                    "execute takes one statement; call it for each");
    if (end != std::string_view::npos)
      continue;
    if (verb.empty() && !tokens.is_blank())
      verb = token;
    is_numbered |= is_numbered_placeholder(token);
    marks += token == "?" ? 1 : 0;
    if (token == "?" && traits_of(sql).has_dollar_placeholders)
      native.append("$").append(std::to_string(marks)).append(" ");
    else
      native += token;
  }
  if (!stays_in_transaction(verb) || text.find('\0') != std::string_view::npos)
    return refuse(errc::statement, "execute takes an INSERT, UPDATE, DELETE, "
                                   "REPLACE, MERGE, SELECT or WITH");
  if (is_numbered)
    return std::string{text.substr(0, end)};
  if (marks != values)
    return refuse(errc::statement, "the statement has " + std::to_string(marks)
                                     + " placeholders, and "
                                     + std::to_string(values)
                                     + " values; write ? for each value");
  return native;
}

} // namespace inbox
