#pragma once

#include <string>

#include "inbox/any/by_url.hpp"
#include "inbox/settings.hpp"

namespace inboxctl {

/// The environment variable that a new configuration reads its URL from when
/// the URL must not be written into it.
inline constexpr auto url_variable = "INBOX_DATABASE_URL";

/// Whether a new configuration may hold this URL. It may not if the URL has a
/// password, or text that a configuration cannot represent.
bool is_storable_url(const std::string& url);

/// Reads the variables of a configuration for `url`. One that is not set stands
/// for itself, except that `url_variable` stands for the URL.
inbox::environment_lookup variables_for(const std::string& url);

/// The settings that `url` needs: no prepared statements if `file` says so for
/// this URL, or if a connection finds a transaction pooler.
/// @param replaces_file ignore its `password_file`, which the new one will
/// lack.
inbox::expected<inbox::any::pool_settings>
find_pool_settings(const std::string& url, const std::string& file,
                   bool replaces_file);

/// The section [database] of a new configuration, with comments.
std::string database_section(const std::string& url,
                             const inbox::any::pool_settings& settings);

/// Creates `file` with `text`, so that nobody ever reads a part of it.
/// @param replace whether an existing file is replaced.
/// @returns false if the file exists and was left as it is.
inbox::expected<bool> write_config(const std::string& file,
                                   const std::string& text, bool replace);

} // namespace inboxctl
