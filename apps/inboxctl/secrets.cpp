#include "secrets.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <string_view>
#include <vector>

namespace inboxctl {

namespace {

constexpr auto no_place = std::string_view::npos;

/// Finds the ends of words from left to right, in one pass over the text.
/// Double quotes hold a word together.
class word_ends {
public:
  explicit word_ends(std::string_view text) : text_{text} {}

  std::size_t after(std::size_t at) {
    for (; read_ < at; ++read_)
      is_quoted_ = is_quoted_ != (text_[read_] == '"');
    auto& end = is_quoted_ ? quote_ : space_;
    if (end <= at)
      end = std::min(text_.find_first_of(is_quoted_ ? "\"" : " \n", at),
                     text_.size());
    return end;
  }

private:
  std::string_view text_;
  std::size_t read_ = 0;
  std::size_t quote_ = 0;
  std::size_t space_ = 0;
  bool is_quoted_ = false;
};

/// True for what may follow the colon behind a host.
bool is_port(std::string_view text) {
  const auto end = text.find_first_not_of("0123456789");
  return end == no_place
         || std::string_view{" /?#,;:)'\""}.find(text[end]) != no_place;
}

/// Collects the secrets of a text. Each search takes linear time.
class secret_finder {
public:
  explicit secret_finder(std::string_view text) : text_{text} {}

  /// On a command line, a password may hold spaces although nothing quotes it,
  /// and a URL that was taken for a path has lost a slash.
  void find_in_urls(bool is_command_line) {
    const std::string_view scheme_end = is_command_line ? ":/" : "://";
    word_ends words{text_};
    for (auto at = text_.find(scheme_end); at != no_place;) {
      const auto begin = at + (text_.substr(at).starts_with("://") ? 3 : 2);
      const auto next = text_.find(scheme_end, begin);
      const auto word_end = std::min(words.after(at), next);
      find_login(
        text_.substr(0, at),
        text_.substr(begin, (is_command_line ? next : word_end) - begin),
        word_end);
      at = next;
    }
  }

  /// The values of "password=" and its like; not of "passed=" or "max_tokens=".
  void find_parameters() {
    constexpr std::array<std::string_view, 13> endings{
      "passcode", "secretkey",  "secret_key", " pass",   "password",
      "passwd",   "passphrase", "secret",     "secrets", "token",
      "?pass",    "&pass",      "_pass"};
    word_ends words{text_};
    for (auto at = text_.find('='); at != no_place;
         at = text_.find('=', at + 1)) {
      const auto length = std::min<std::size_t>(at, 10);
      auto name = " " + std::string{text_.substr(at - length, length)};
      for (auto& c : name)
        c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
      if (std::ranges::none_of(endings,
                               [&](auto end) { return name.ends_with(end); }))
        continue;
      const auto rest = text_.substr(at + 1, words.after(at) - at - 1);
      const bool is_quoted = rest.starts_with('\'')
                             || text_.substr(at + 1).starts_with('"');
      const auto quote_end = is_quoted ? text_.find(text_[at + 1], at + 2)
                                       : no_place;
      at += hide(quote_end != no_place && !rest.empty()
                   ? text_.substr(at + 1, quote_end - at)
                   : rest.substr(0, rest.find('&')));
    }
  }

  void find_signing_secrets() {
    constexpr std::string_view prefix = "whsec_";
    for (auto at = text_.find(prefix); at != no_place;
         at = text_.find(prefix, at)) {
      const auto rest = text_.substr(at += prefix.size());
      at += hide(rest.substr(0, rest.find_first_of(" \"',;.\n")));
    }
  }

  /// What stands between a colon and an @ in a word that is no URL.
  void find_pairs() {
    word_ends words{text_};
    for (auto at = text_.find(':'); at != no_place; at = text_.find(':', at)) {
      const auto word = text_.substr(at + 1, words.after(at) - at - 1);
      if (!word.starts_with("//") && !word.starts_with(' ')
          && word.find('@') != no_place)
        hide(word.substr(0, word.rfind('@')));
      at += word.size() + 1;
    }
  }

  std::string masked() && {
    std::ranges::sort(hidden_);
    std::string shown;
    std::size_t from = 0;
    for (const auto& [begin, end] : hidden_) {
      if (begin >= from)
        shown.append(text_.substr(from, begin - from)).append("***");
      from = std::max(from, end);
    }
    return shown.append(text_.substr(from));
  }

private:
  /// A password may hold an @ or a slash that nobody escaped. Without any @, it
  /// is all behind the colon. A web address with a port has no password.
  void find_login(std::string_view before, std::string_view url,
                  std::size_t word_end) {
    // NATS takes a token in place of a user and a password.
    if (const auto end = url.find_first_of(":@ ");
        (before.ends_with("nats") || before.ends_with("natss"))
        && end != no_place && url[end] == '@')
      hide(url.substr(0, end));
    const auto colon = url.find(':', url.starts_with('[') ? url.find(']') : 0);
    if (colon == no_place || colon > url.find_first_of("/ "))
      return;
    auto rest = url.substr(colon + 1);
    const bool is_web = before.ends_with("http") || before.ends_with("https");
    const bool has_port = is_port(rest);
    if (has_port) // unless an @ shows that a password begins with digits
      rest = rest.substr(0, rest.find_first_of(is_web ? "/= " : "= "));
    if (const auto first = rest.find('@'); first != no_place)
      hide(rest.substr(
        0, rest.rfind('@', rest.find_first_of(is_web ? "/ " : " ", first))));
    else if (!has_port && !is_web)
      hide(rest.substr(0, word_end - std::min(word_end, offset_of(rest))));
  }

  std::size_t offset_of(std::string_view part) const {
    return static_cast<std::size_t>(part.data() - text_.data());
  }

  /// @returns the size of `part`, which views the text.
  std::size_t hide(std::string_view part) {
    if (!part.empty())
      hidden_.emplace_back(offset_of(part), offset_of(part) + part.size());
    return part.size();
  }

  std::string_view text_;
  std::vector<std::pair<std::size_t, std::size_t>> hidden_;
};

std::string without_secrets(std::string_view text, bool is_command_line) {
  secret_finder finder{text};
  finder.find_in_urls(is_command_line);
  finder.find_parameters();
  finder.find_signing_secrets();
  if (is_command_line)
    finder.find_pairs();
  return std::move(finder).masked();
}

} // namespace

std::string without_passwords(std::string text) {
  return without_secrets(text, false);
}

std::string without_credentials(std::string text) {
  return without_secrets(text, true);
}

} // namespace inboxctl
