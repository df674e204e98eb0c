#pragma once

#include <string>
#include <string_view>

#include "inbox/statements/driver.hpp"
#include "inbox/statements/pool.hpp"
#include "inbox/values/log.hpp"
#include "inbox/values/password.hpp"

namespace inbox {
struct database_settings; // "inbox/settings.hpp"
} // namespace inbox

/// Whichever database a URL names when the program runs.
namespace inbox::any {

/// How a pool is kept, whichever database the URL names.
struct pool_settings {
  std::uint32_t size = 8; ///< Sessions at most; 2 or more.
  /// How each is opened and bounded.
  session_settings sessions{};
  std::optional<bool> listen_notify{}; ///< Postgres: see `inbox::pool`.
  /// Postgres: false behind a pooler by transaction; see `postgres::pool`.
  bool prepared_statements = true;
  bool wal = false; ///< SQLite: switch the file to WAL.
  /// SQLite: hears of due times that cannot be read. Any thread.
  log_sink log{};
  /// Supplies the password of each new connection, in place of the URL's.
  password_source password{};
};

/// A pool over the database that `url` names: postgres://, postgresql://,
/// mysql://, mariadb:// or sqlite:PATH. This does not connect yet.
/// @returns in `to`, `errc::unknown_database` for another scheme, naming those
///          that are known, and for a database that this build leaves out.
inbox::pool pool(const std::string& url, const pool_settings& how = {});

/// A pool over the database of a configuration file, or of `host_options`.
inbox::pool pool_for(const database_settings& database);

} // namespace inbox::any
