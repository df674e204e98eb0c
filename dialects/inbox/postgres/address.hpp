#pragma once

#include <string>
#include <utility>
#include <vector>

#include "inbox/sql/login.hpp"
#include "inbox/values/error.hpp"

namespace inbox::postgres {

/// Where a server is. The description may be shown, the URL and the secrets
/// not.
struct address {
  std::string url;         ///< As libpq takes it; holds the password.
  std::string description; ///< "postgres at db:5432" (C-117)
  bool has_several_hosts = false;
  std::vector<std::string> secrets; ///< Texts that no message may show.
  sql::login login{};
};

/// Reads a "postgres://" or "postgresql://" URL, which may have the parameter
/// `password_file` beside those of libpq.
/// @returns `errc::unknown_database` for another scheme and
///          `errc::invalid_setting` for a URL that libpq does not read. The
///          message shows nothing that may be a password.
expected<address> read_address(std::string url);

/// The names and values of the parameters by which libpq connects there.
std::vector<std::pair<std::string, std::string>>
parameters_of(const address& where);

} // namespace inbox::postgres
