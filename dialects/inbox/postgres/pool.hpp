#pragma once

#include <string>

#include "inbox/statements/driver.hpp"
#include "inbox/statements/pool.hpp"
#include "inbox/table/own_dialect.hpp"
#include "inbox/values/password.hpp"

/// PostgreSQL, over libpqxx.
namespace inbox::postgres {

/// How a pool of Postgres sessions is kept.
struct pool_settings {
  /// Sessions at most; 2 or more, so that one stays free for settling.
  std::uint32_t size = 8;
  /// How each is opened and bounded.
  session_settings sessions{};
  /// Announce rows and listen for them; see `inbox::pool`. Behind a transaction
  /// pooler and with a custom dialect, the default is false.
  std::optional<bool> listen_notify{};
  /// Set it to false behind a pooler that lends the server's sessions by
  /// transaction (PgBouncer's pool_mode = transaction). Statements are then
  /// sent whole each time, and a session keeps no settings. This serves the row
  /// lock form and the lease form. The advisory form is refused at start, and
  /// `listen_notify` here.
  bool prepared_statements = true;
  /// Supplies the password of each new connection, in place of the URL's.
  password_source password{};
};

/// A Postgres database by its URL, as libpq reads it:
/// `postgres://user:password@host:port/database?setting=value`. This does not
/// connect yet. A URL that names several hosts finds the one that takes writes,
/// unless it asks for another (`target_session_attrs`).
inbox::pool pool(std::string url, pool_settings settings = {});

/// The same for a database that speaks its own dialect and takes Postgres'
/// protocol.
inbox::pool pool(std::string url, pool_settings settings, dialect_words speaks);
/// The same, by the dialect's type.
template <own_dialect D>
inbox::pool pool(std::string url, pool_settings settings = {}) {
  return pool(std::move(url), std::move(settings), words_of<D>());
}

} // namespace inbox::postgres
