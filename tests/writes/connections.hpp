#pragma once

// Connections of C APIs and other clients to a test's database. They use
// another time zone and character set than the library.

#include <libpq-fe.h>

#include "clients.hpp"
#include "inbox/mysql/address.hpp"
#include "writer.hpp"

namespace inbox::test {

/// Returns the first value, if there is one.
inline std::string run_command(PGconn* handle, const std::string& text) {
  const std::shared_ptr<PGresult> result{PQexec(handle, text.c_str()), PQclear};
  CAF_REQUIRE_EQUAL(std::string{PQerrorMessage(handle)}, "");
  return PQntuples(result.get()) > 0 ? PQgetvalue(result.get(), 0, 0) : "";
}

inline void run_command(sqlite3* handle, const std::string& text) {
  CAF_REQUIRE_EQUAL(
    sqlite3_exec(handle, text.c_str(), nullptr, nullptr, nullptr), SQLITE_OK);
}

inline std::string foreign_settings(const write_shop& shop) {
  if (is_sqlite(shop.where))
    return "PRAGMA busy_timeout = 60000";
  if (is_mariadb(shop.where))
    return "SET NAMES latin1, time_zone = '+09:00', sql_mode = "
           "'NO_BACKSLASH_ESCAPES' /*M! ',EMPTY_STRING_IS_NULL' */";
  return "SET client_encoding = 'LATIN1'; SET TimeZone = 'Asia/Tokyo'; "
         "SET DateStyle = 'German'; SET search_path = "
         + shop.queue.description.name().schema();
}

inline std::string begin_command(const write_shop& shop) {
  return is_sqlite(shop.where) ? "BEGIN IMMEDIATE" : "BEGIN";
}

inline std::shared_ptr<PGconn> open_libpq(const write_shop& shop) {
  std::shared_ptr<PGconn> handle{PQconnectdb(shop.url().c_str()), PQfinish};
  run_command(handle.get(), foreign_settings(shop));
  return handle;
}

inline client_login login_of(const write_shop& shop) {
  const auto url = shop.url();
  if (is_sqlite(shop.where))
    return {.dialect = "sqlite", .database = url.substr(url.find(':') + 1)};
  if (is_mariadb(shop.where)) {
    const auto server = unbox(mysql::read_address(url));
    return {.dialect = "mysql",
            .database = server.database,
            .user = server.user,
            .password = server.password,
            .host = server.socket.empty() ? server.host : "localhost",
            .port = std::to_string(server.port),
            .socket = server.socket};
  }
  const auto server = open_libpq(shop);
  return {.dialect = "postgres",
          .database = PQdb(server.get()),
          .user = PQuser(server.get()),
          .password = PQpass(server.get()),
          .host = PQhost(server.get()),
          .port = PQport(server.get())};
}

inline std::shared_ptr<sqlite3> open_sqlite3(const write_shop& shop) {
  sqlite3* handle = nullptr;
  sqlite3_open(login_of(shop).database.c_str(), &handle);
  run_command(handle, foreign_settings(shop));
  return {handle, sqlite3_close};
}

inline std::vector<other_client> other_clients(const write_shop& shop) {
  auto clients = open_other_clients(login_of(shop));
  if (clients.empty() && std::getenv("CI"))
    CAF_FAIL("the build has not found SOCI and Qt SQL");
  if (clients.empty())
    CAF_MESSAGE("SKIPPED: the build has not found SOCI and Qt SQL");
  for (const auto& client : clients)
    client.command(foreign_settings(shop));
  return clients;
}

inline sql_format format_of(const write_shop& shop,
                            const other_client& client) {
  return {.database = shop.make_pool(), .placeholders = client.placeholders};
}

} // namespace inbox::test
