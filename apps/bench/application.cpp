#include "application.hpp"

#include <regex>
#include <stdexcept>
#include <string_view>
#include <thread>
#include <vector>

#include <mysql_driver.h>

#include "inbox/any/by_url.hpp"

namespace bench {

namespace {

constexpr std::string_view sqlite_scheme = "sqlite:";
constexpr int sqlite_busy_ms = 30'000;

std::unique_ptr<sql::Connection> connect_mysql(const std::string& url) {
  const std::regex form{R"(\w+://(\w+)@([^/]*)/(\w+)(?:\?socket=([^&]+))?)"};
  std::smatch parts;
  if (!std::regex_match(url, parts, form))
    throw std::invalid_argument{
      "write the URL as mysql://USER@HOST:PORT/DATABASE[?socket=PATH]"};
  const auto address = parts[4].matched ? "unix://" + parts.str(4)
                                        : "tcp://" + parts.str(2);
  std::unique_ptr<sql::Connection> connection{
    sql::mysql::get_mysql_driver_instance()->connect(address, parts.str(1),
                                                     "")};
  connection->setSchema(parts.str(3));
  connection->setAutoCommit(false);
  return connection;
}

} // namespace

inbox::pool open_pool(const std::string& url, bool listens) {
  inbox::any::pool_settings settings{.wal = url.starts_with(sqlite_scheme)};
  if (listens)
    settings.listen_notify = true;
  return inbox::any::pool(url, settings);
}

application::application(const std::string& url) {
  if (url.starts_with("postgres"))
    connection_ = std::make_unique<pqxx::connection>(url);
  else if (url.starts_with(sqlite_scheme))
    connection_ = std::make_unique<SQLite::Database>(
      url.substr(sqlite_scheme.size()), SQLite::OPEN_READWRITE, sqlite_busy_ms);
  else
    connection_ = connect_mysql(url);
}

void run_applications(const std::string& url,
                      const std::function<void(application&)>& work) {
  std::vector<std::jthread> threads(url.starts_with(sqlite_scheme) ? 1 : 8);
  for (auto& thread : threads)
    thread = std::jthread{
      [&work, client = application{url}]() mutable { work(client); }};
}

} // namespace bench
