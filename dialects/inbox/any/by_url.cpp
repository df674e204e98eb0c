#include "inbox/any/by_url.hpp"

#include "inbox/settings.hpp"
#include "inbox/values/text/url.hpp"

#include <algorithm>
#include <array>

#ifdef INBOX_WITH_POSTGRES
#include "inbox/postgres/pool.hpp"
#endif
#ifdef INBOX_WITH_MYSQL
#include "inbox/mysql/pool.hpp"
#endif
#ifdef INBOX_WITH_SQLITE
#include "inbox/sqlite/pool.hpp"
#endif

namespace inbox::any {

namespace {

constexpr auto known = "the supported forms are sqlite:PATH and postgres://, "
                       "mysql:// or mariadb://USER@HOST/DATABASE";

/// Refuses a database that this build leaves out.
[[maybe_unused]] std::unexpected<failure> not_built(const char* product,
                                                    const char* library) {
  return refuse(errc::unknown_database, std::string{"this build leaves "}
                                          + product + " out; build it with "
                                          + library + " installed");
}

std::unexpected<failure> wal_elsewhere() {
  return refuse(errc::invalid_setting, "wal is a SQLite setting; leave it out");
}

std::unexpected<failure> pooled_elsewhere() {
  return refuse(errc::declaration,
                "prepared_statements is a Postgres setting; leave it out");
}

/// @param products whose queues they are: "SQLite's".
std::unexpected<failure> announced_elsewhere(const std::string& products) {
  return refuse(errc::declaration,
                "listen_notify is a Postgres setting; leave it out: " + products
                  + " queues are polled, and jobs that this process enqueues "
                    "wake them at once");
}

inbox::pool postgres_pool([[maybe_unused]] const std::string& url,
                          const pool_settings& how) {
  if (how.wal)
    return {wal_elsewhere(), how.size};
#ifdef INBOX_WITH_POSTGRES
  return postgres::pool(url, {.size = how.size,
                              .sessions = how.sessions,
                              .listen_notify = how.listen_notify,
                              .prepared_statements = how.prepared_statements,
                              .password = how.password});
#else
  return {not_built("Postgres", "libpqxx"), how.size};
#endif
}

inbox::pool mysql_pool([[maybe_unused]] const std::string& url,
                       const pool_settings& how) {
  if (how.wal)
    return {wal_elsewhere(), how.size};
  if (!how.prepared_statements)
    return {pooled_elsewhere(), how.size};
  if (how.listen_notify.value_or(false))
    return {announced_elsewhere("MySQL's"), how.size};
#ifdef INBOX_WITH_MYSQL
  return mysql::pool(
    url,
    {.size = how.size, .sessions = how.sessions, .password = how.password});
#else
  return {not_built("MySQL", "mysql-connector-c++"), how.size};
#endif
}

inbox::pool sqlite_pool([[maybe_unused]] const std::string& url,
                        const pool_settings& how) {
  if (!how.prepared_statements)
    return {pooled_elsewhere(), how.size};
  if (how.listen_notify.value_or(false))
    return {announced_elsewhere("SQLite's"), how.size};
  if (how.password)
    return {refuse(errc::invalid_setting,
                   "SQLite has no password; leave out "
                   "password_file or the password callback"),
            how.size};
#ifdef INBOX_WITH_SQLITE
  return sqlite::pool(url, {.size = how.size,
                            .wal = how.wal,
                            .sessions = how.sessions,
                            .log = how.log});
#else
  return {not_built("SQLite", "SQLiteCpp"), how.size};
#endif
}

std::unexpected<failure> unknown(const std::string& scheme) {
  return refuse(errc::unknown_database,
                scheme.empty()
                  ? "the URL has no scheme; " + std::string{known}
                  : "unknown database type \"" + scheme + "\"; " + known);
}

} // namespace

inbox::pool pool(const std::string& url, const pool_settings& how) {
  const std::string scheme{url_scheme(url)};
  if (scheme == "postgres" || scheme == "postgresql")
    return postgres_pool(url, how);
  if (scheme == "mysql" || scheme == "mariadb")
    return mysql_pool(url, how);
  if (scheme == "sqlite")
    return sqlite_pool(url, how);
  return {unknown(scheme), how.size};
}

inbox::pool pool_for(const database_settings& database) {
  return pool(database.url,
              {.size = database.pool,
               .listen_notify = database.listen_notify,
               .prepared_statements = database.prepared_statements,
               .wal = database.wal,
               .password = database.password});
}

} // namespace inbox::any
