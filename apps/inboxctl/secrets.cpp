#include "secrets.hpp"

#include <algorithm>
#include <string_view>

namespace inboxctl {

namespace {

constexpr auto npos = std::string::npos;
constexpr std::string_view scheme_end = "://";

/// The end of the word that `at` lies in; quotes hold a word together.
std::size_t end_of_word(const std::string& text, std::size_t at) {
  const auto here = text.begin() + static_cast<std::ptrdiff_t>(at);
  const bool quoted = std::count(text.begin(), here, '"') % 2 == 1;
  return std::min(text.find(quoted ? '"' : ' ', at), text.size());
}

void hide(std::string& text, std::size_t from, std::size_t to) {
  text.replace(from, to - from, "***");
}

/// True for what may follow the colon behind a host.
bool is_port(std::string_view text) {
  const auto end = text.find_first_not_of("0123456789");
  return end == npos || std::string_view{" /?#,;:)'\""}.find(text[end]) != npos;
}

/// Hides what a URL has between its user's name and its last @ before `end`;
/// a password may hold an @ or a slash that nobody escaped. Without any @ it
/// is all behind the colon, unless that is a port.
void hide_password(std::string& text, std::size_t begin, std::size_t end) {
  const auto part = std::string_view{text}.substr(begin, end - begin);
  const auto colon = part.find(':', part.starts_with('[') ? part.find(']') : 0);
  const auto at = part.rfind('@');
  if (at != npos && colon < at)
    hide(text, begin + colon + 1, begin + at);
  else if (at == npos && colon < part.find('/')
           && !is_port(part.substr(colon + 1)))
    hide(text, begin + colon + 1, end_of_word(text, begin));
}

/// Hides the values of parameters whose names begin with `stem`, such as
/// "password=" and "passwd=".
void hide_parameters(std::string& text, std::string_view stem) {
  for (auto at = text.find(stem); at != npos; at = text.find(stem, at + 1)) {
    const auto equals = text.find_first_not_of("abcdefghijklmnopqrstuvwxyz",
                                               at);
    if (equals == npos || text[equals] != '=')
      continue;
    const auto end = std::min(text.find('&', equals), end_of_word(text, at));
    hide(text, equals + 1, end);
  }
}

/// NATS takes a token in place of a user and a password.
void hide_tokens(std::string& text) {
  for (const std::string_view scheme : {"nats://", "natss://"})
    for (auto at = text.find(scheme); at != npos;
         at = text.find(scheme, at + 1)) {
      const auto begin = at + scheme.size();
      const auto end = text.find_first_of(":@ ", begin);
      if (end != npos && text[end] == '@')
        hide(text, begin, end);
    }
}

void hide_signing_secrets(std::string& text) {
  constexpr std::string_view prefix = "whsec_";
  for (auto at = text.find(prefix); at != npos;
       at = text.find(prefix, at + 1)) {
    const auto begin = at + prefix.size();
    const auto end = std::min(text.find_first_of(" \"',;.\n", begin),
                              text.size());
    if (end > begin)
      hide(text, begin, end);
  }
}

/// Hides what stands between a colon and an @ of the same word.
void hide_pairs(std::string& text) {
  for (auto at = text.find(':'); at != npos; at = text.find(':', at + 1)) {
    const auto last = text.rfind('@', end_of_word(text, at));
    if (last != npos && last > at && text.compare(at, 3, scheme_end) != 0)
      hide(text, at + 1, last);
  }
}

} // namespace

std::string without_passwords(std::string text) {
  for (auto at = text.find(scheme_end); at != npos;
       at = text.find(scheme_end, at + 1))
    hide_password(text, at + scheme_end.size(), end_of_word(text, at));
  for (const auto* stem : {"pass", "token", "secret"})
    hide_parameters(text, stem);
  hide_tokens(text);
  hide_signing_secrets(text);
  return text;
}

std::string without_credentials(std::string text) {
  // Nothing quotes the words of a command line: a space may be a password's.
  if (const auto at = text.find(scheme_end); at != npos)
    hide_password(text, at + scheme_end.size(), text.size());
  hide_pairs(text);
  return without_passwords(std::move(text));
}

} // namespace inboxctl
