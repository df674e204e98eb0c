#pragma once

#include <functional>
#include <initializer_list>
#include <map>
#include <string>
#include <string_view>

#include "inbox/values/error.hpp"

namespace inbox {

/// The parts of `scheme://user:password@hosts/path?name=value`, with percent
/// escapes decoded.
struct broker_url {
  std::string scheme;   ///< in lower case
  std::string user;     ///< may be empty
  std::string password; ///< may be empty; never print it
  std::string hosts;    ///< as written: "a:9092,b:9092"
  std::string path;     ///< without its leading slash
  /// The query. A value may be a credential.
  std::map<std::string, std::string, std::less<>> options;

  /// @returns `errc::invalid_setting`, without any text of the URL.
  static expected<broker_url> parse(std::string_view url);

  /// Refuses an option that is not among these, and lists them.
  expected<void>
  allow_only(std::initializer_list<std::string_view> known) const;

  /// An option's value, or `fallback` if the URL does not have it.
  std::string option(std::string_view name,
                     std::string_view fallback = {}) const;
};

} // namespace inbox
