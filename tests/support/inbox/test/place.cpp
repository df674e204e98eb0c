#include "inbox/test/place.hpp"

#include <stdexcept>

#include "inbox/test/server.hpp"

namespace inbox::test {

namespace {

std::string hex(const std::string& octets) {
  constexpr auto digits = "0123456789abcdef";
  std::string out;
  for (const unsigned char c : octets)
    (out += digits[c >> 4]) += digits[c & 15];
  return out;
}

} // namespace

std::string raw_database::octets(const std::string& what) const {
  return "X'" + hex(what) + "'";
}

std::int64_t raw_database::count(const std::string& sql) {
  const auto rows = ask(sql);
  return std::stoll(rows.at(0).at(0).value());
}

#ifndef INBOX_TEST_MARIADB
std::unique_ptr<place> mariadb_place(const std::string&, std::string) {
  throw std::runtime_error{"built without the component mysql"};
}
#endif

std::unique_ptr<place> make_place(cell where, const std::string& unique,
                                  std::string server) {
  if (is_sqlite(where))
    return sqlite_place(unique);
  if (server.empty())
    server = server_of(where).value_or("");
  if (server.empty())
    throw missing_server{};
  return is_postgres(where) ? postgres_place(unique, std::move(server))
                            : mariadb_place(unique, std::move(server));
}

} // namespace inbox::test
