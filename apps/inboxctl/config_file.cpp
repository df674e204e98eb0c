#include "config_file.hpp"

#include <cerrno>
#include <filesystem>
#include <format>
#include <fstream>

#include <unistd.h>

#include "inbox/any/detail/detect_pooler.hpp"
#include "inbox/values/escape.hpp"

#include "json_text.hpp"
#include "secrets.hpp"

namespace inboxctl {

namespace {

/// A percent sign in the name of a parameter could disguise "password".
bool has_encoded_parameter(const std::string& url) {
  for (auto at = url.find_first_of("?&"); at != std::string::npos;
       at = url.find_first_of("?&", at + 1))
    if (url.find('%', at) < url.find('=', at))
      return true;
  return false;
}

/// Gives the finished draft its name, unless a file has that name.
std::error_code publish_new_file(const std::filesystem::path& draft,
                                 const std::filesystem::path& file) {
  std::error_code error;
  std::filesystem::create_hard_link(draft, file, error);
  if (error && error != std::errc::file_exists) // no hard links here
    std::filesystem::copy_file(draft, file, error);
  return error;
}

} // namespace

bool is_storable_url(const std::string& url) {
  const bool has_login = url.find("://") != std::string::npos;
  if (has_login
      && (without_credentials(url) != url || has_encoded_parameter(url)))
    return false;
  return url.find("${") == std::string::npos
         && inbox::escape_controls(url) == url;
}

inbox::environment_lookup variables_for(const std::string& url) {
  return [url](const std::string& name) -> std::optional<std::string> {
    return inbox::process_environment(name).value_or(
      name == url_variable ? url : name);
  };
}

inbox::expected<inbox::any::pool_settings>
find_pool_settings(const std::string& url, const std::string& file,
                   bool replaces_file) {
  const auto config = inbox::read_configuration(file, variables_for(url));
  if (!config || config->database.url != url)
    return inbox::any::detect_pooler(url);
  const auto password = replaces_file ? nullptr : config->database.password;
  if (url.starts_with("postgres") && !config->database.prepared_statements)
    return inbox::any::pool_settings{.prepared_statements = false,
                                     .password = password};
  return inbox::any::detect_pooler(url, password);
}

std::string database_section(const std::string& url,
                             const inbox::any::pool_settings& settings) {
  std::string text = "[database]\n";
  if (is_storable_url(url)) // a JSON string is a TOML string too
    text += std::format("url = {}\n", json_string(url));
  else
    text += std::format("# The URL is read from the environment, so that no "
                        "password is in this file.\nurl = \"${{{}}}\"\n",
                        url_variable);
  if (!settings.prepared_statements)
    text += "prepared_statements = false  # for a transaction pooler\n";
  if (settings.wal)
    text += "wal = true  # readers and writers do not block each other\n";
  return text;
}

inbox::expected<bool> write_config(const std::string& file,
                                   const std::string& text, bool replace) {
  const auto draft = std::format("{}.{}.tmp", file, getpid());
  errno = 0;
  std::ofstream out{draft, std::ios::binary};
  out << text;
  out.close();
  std::error_code error;
  if (!out)
    error.assign(errno != 0 ? errno : EIO, std::generic_category());
  else if (replace)
    std::filesystem::rename(draft, file, error);
  else
    error = publish_new_file(draft, file);
  std::error_code already_gone;
  std::filesystem::remove(draft, already_gone);
  if (!error || error == std::errc::file_exists)
    return !error;
  return inbox::refuse(inbox::errc::invalid_config,
                       std::format("{}: cannot be written: {}; choose another "
                                   "place with --config",
                                   file, error.message()));
}

} // namespace inboxctl
