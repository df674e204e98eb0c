#include "mysql_link.hpp"

#include "inbox/mysql/address.hpp"

namespace bench {

inbox::expected<mysql_link> mysql_link::open(const std::string& url) {
  const auto to = inbox::mysql::read_address(url);
  if (!to)
    return std::unexpected(to.error());
  mysql_link made{mysql_init(nullptr)};
  const auto text = [](const std::string& s) {
    return s.empty() ? nullptr : s.c_str();
  };
  if (!mysql_real_connect(made.link_.get(), text(to->host), to->user.c_str(),
                          to->password.c_str(), to->database.c_str(), to->port,
                          text(to->socket),
                          CLIENT_MULTI_STATEMENTS | CLIENT_FOUND_ROWS))
    return made.failed();
  return made
    .run("SET NAMES utf8mb4; SET time_zone = '+00:00'; SET SESSION TRANSACTION "
         "ISOLATION LEVEL READ COMMITTED")
    .transform([&](auto&&) { return std::move(made); });
}

std::unexpected<inbox::failure> mysql_link::failed() const {
  return inbox::refuse(inbox::errc::statement, mysql_error(link_.get()));
}

inbox::expected<std::vector<mysql_rows>>
mysql_link::run(const std::string& texts) {
  auto* m = link_.get();
  if (mysql_real_query(m, texts.data(), texts.size()) != 0)
    return failed();
  std::vector<mysql_rows> all;
  for (int more = 0; more == 0; more = mysql_next_result(m)) {
    all.emplace_back(mysql_store_result(m));
    if (mysql_errno(m) != 0)
      return failed();
  }
  if (mysql_errno(m) != 0)
    return failed();
  return all;
}

std::vector<std::int64_t> ids_in(const mysql_rows& rows) {
  std::vector<std::int64_t> ids;
  while (rows)
    if (const auto row = mysql_fetch_row(rows.get()))
      ids.push_back(std::stoll(row[0]));
    else
      break;
  return ids;
}

} // namespace bench
