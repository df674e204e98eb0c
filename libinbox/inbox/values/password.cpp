#include "inbox/values/password.hpp"

#include <filesystem>
#include <format>

#include "inbox/values/detail/small_file.hpp"
#include "inbox/values/text/lists.hpp"
#include "inbox/values/text/plain_text.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox {

namespace {

/// Blank lines do not count.
expected<std::string> only_line_of(std::string_view text) {
  std::string found;
  while (!text.empty()) {
    const auto line = take_until(text, '\n');
    if (without_outer_space(line).empty())
      continue;
    if (!found.empty())
      return refuse(errc::invalid_config, "it has more than one line");
    found = line;
  }
  if (found.empty())
    return refuse(errc::invalid_config, "it is empty");
  return found;
}

/// The one reader of files with a credential. An error has only the reason.
expected<std::string> read_secret_line(const std::string& path) {
  return detail::read_small_file(path)
    .and_then(to_plain_text)
    .and_then(only_line_of);
}

failure unreadable_secret(errc code, std::string_view kind,
                          const std::string& path, std::string_view reason) {
  return {code, std::format("cannot read the {0} file \"{1}\": {2}; name a "
                            "UTF-8 file that holds only the {0}, on one line",
                            kind, to_printable(path, 200), reason)};
}

} // namespace

expected<std::string> read_secret_file(const std::string& path) {
  const auto line = read_secret_line(path);
  if (!line)
    return std::unexpected{unreadable_secret(errc::invalid_setting, "secret",
                                             path, line.error().message())};
  return std::string{without_outer_space(*line)};
}

password_source password_from_file(std::string path) {
  return [path = std::move(path)]() -> expected<std::string> {
    const auto unreadable = [&path](std::string_view reason) {
      return std::unexpected{
        unreadable_secret(errc::login_refused, "password", path, reason)};
    };
    // A pipe can be read only once, and opening it may block forever.
    if (std::error_code ignored; std::filesystem::is_other(path, ignored))
      return unreadable("it is not a regular file");
    auto line = read_secret_line(path);
    if (!line)
      return unreadable(line.error().message());
    return line;
  };
}

} // namespace inbox
