#include "inbox/values/password.hpp"

#include <filesystem>

#include "inbox/values/detail/small_file.hpp"
#include "inbox/values/text/plain_text.hpp"

namespace inbox {

namespace {

expected<std::string> only_line_of(std::string text) {
  constexpr auto blank = " \t\n";
  const auto last = text.find_last_not_of(blank);
  if (last == std::string::npos)
    return refuse(errc::invalid_config, "it is empty");
  text = text.substr(0, text.find('\n', last));
  text.erase(0, text.rfind('\n', text.find_first_not_of(blank)) + 1);
  if (text.find('\n') != std::string::npos)
    return refuse(errc::invalid_config, "it has more than one line");
  return text;
}

expected<std::string> read_password_file(const std::string& path) {
  // A pipe can be read only once, and opening it may block forever.
  std::error_code reported_below;
  if (std::filesystem::is_other(path, reported_below))
    return refuse(errc::invalid_config, "it is not a regular file");
  return detail::read_small_file(path)
    .and_then(to_plain_text)
    .and_then(only_line_of);
}

} // namespace

password_source password_from_file(std::string path) {
  return [path = std::move(path)] {
    return read_password_file(path).transform_error(
      [&path](const failure& why) {
        return failure{errc::login_refused,
                       "cannot read the password file \"" + path
                         + "\": " + why.message()
                         + "; name a UTF-8 file that holds only the password"};
      });
  };
}

} // namespace inbox
