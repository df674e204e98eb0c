#pragma once

// The parser of all URLs except those that libpq, libcurl and SQLite read.

#include <cstdint>
#include <functional>
#include <initializer_list>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "inbox/values/error.hpp"

namespace inbox {

/// "db", "db:5432" or "[::1]:5432".
struct host_port {
  std::string host; ///< without brackets; may be empty
  std::optional<std::uint16_t> port;

  /// @returns nothing for a stray bracket, or a port that is not a number.
  static std::optional<host_port> parse(std::string_view text);

  /// Puts an IPv6 address in brackets.
  std::string to_string() const;
};

/// The text before the first colon. Empty if that is not a scheme, so the
/// result is safe to print.
std::string_view url_scheme(std::string_view url);

/// The parts of `scheme://user:password@host:port,host:port/path?name=value` or
/// `scheme:?name=value`, with percent escapes decoded. All errors are
/// `errc::invalid_setting`, and quote no part of the URL but its scheme.
struct url_parts {
  std::string product;          ///< names the URL in errors, such as "Redis"
  std::string scheme;           ///< in lower case
  std::string user;             ///< may be empty
  std::string password;         ///< may be empty; never print it
  std::vector<host_port> hosts; ///< at least one; no port is 0
  std::string path;             ///< without its leading slash
  /// The query. A value may be a credential.
  std::map<std::string, std::string, std::less<>> options;

  static expected<url_parts> parse(std::string_view url,
                                   std::string_view product);

  /// "a:9092,b:9092"
  std::string host_list() const;

  /// Refuses an option that is not among these, and lists them.
  expected<void>
  allow_only(std::initializer_list<std::string_view> known) const;

  /// An option's value, or `fallback` if the URL does not have it.
  std::string option(std::string_view name,
                     std::string_view fallback = {}) const;

  /// The error "the PRODUCT URL `problem`".
  std::unexpected<failure> invalid(std::string_view problem) const;
};

} // namespace inbox
