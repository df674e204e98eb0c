#pragma once

#include "inbox/mysql/link.hpp"

namespace inbox::mysql {

/// The sql_mode in which rows are written. A value that does not fit is
/// refused. The server would otherwise cut it off, and say so only in a warning
/// that nobody reads.
inline constexpr auto strict_mode
  = "'STRICT_TRANS_TABLES,NO_ENGINE_SUBSTITUTION'";

/// What a SET assigns for the library's own statements.
[[nodiscard]] inline std::string library_settings() {
  return std::string{"time_zone = '+00:00', sql_mode = "} + strict_mode;
}

/// Gives a connection the modes that it had before `set_up`, and that time zone
/// unless `keeps_utc`.
[[nodiscard]] constexpr std::string_view
use_server_settings(bool keeps_utc) noexcept {
  return keeps_utc
           ? "SET sql_mode = @inbox_sql_mode, time_zone = '+00:00'"
           : "SET sql_mode = @inbox_sql_mode, time_zone = @inbox_time_zone";
}

/// Prepares a new session: it speaks UTC at READ COMMITTED, whatever the
/// server's own settings are.
/// @returns what `check_server` returns, and `errc::connect` when the session
///          should be encrypted and is not.
expected<server> set_up(link& on, const address& where,
                        const server_rules& rules = {});

} // namespace inbox::mysql
