#include "inbox/mysql/set_up.hpp"

namespace inbox::mysql {

namespace {

std::string seconds_text(duration span) {
  return std::to_string(whole_seconds(span));
}

/// Reads the second column of the row that has this name in the first one.
std::string_view setting(const row_set& rows, std::string_view name) {
  for (std::size_t i = 0; i < rows.size(); ++i)
    if (rows.at(i, 0).as_text() == name)
      return rows.at(i, 1).as_text().value_or("");
  return {};
}

std::int64_t number(std::string_view text) {
  return std::strtoll(std::string{text}.c_str(), nullptr, 10);
}

/// A session that holds a lock is idle for as long as the handler of its row
/// runs (B49). MySQL takes a year at most.
constexpr auto for_ever = "31536000";

/// These settings count before those of the server.
expected<void> choose_settings(link& on) {
  const auto locks = seconds_text(on.bounds().busy_timeout);
  const std::string texts[] = {
    "SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED",
    std::string{"SET time_zone = '+00:00', autocommit = 1, sql_mode = "}
      + strict_mode + ", innodb_lock_wait_timeout = " + locks
      + ", lock_wait_timeout = " + locks + ", wait_timeout = " + for_ever};
  for (const auto& text : texts)
    if (auto done = on.run(text); !done)
      return tl::make_unexpected(done.error());
  return {};
}

expected<server> find_out(link& on, const server_rules& rules) {
  auto told = on.run("SHOW VARIABLES WHERE Variable_name IN ('version', "
                     "'max_allowed_packet', 'auto_increment_increment', "
                     "'log_bin', 'binlog_format', 'pseudo_thread_id')");
  if (!told)
    return tl::make_unexpected(told.error());
  const auto& rows = told->rows;
  auto found = check_server(setting(*rows, "version"), rules);
  if (!found)
    return found;
  found->largest_packet = static_cast<std::uint64_t>(
    number(setting(*rows, "max_allowed_packet")));
  found->id_step = number(setting(*rows, "auto_increment_increment"));
  found->logs_statements = setting(*rows, "log_bin") == "ON"
                           && setting(*rows, "binlog_format") == "STATEMENT";
  found->session = number(setting(*rows, "pseudo_thread_id"));
  return found;
}

/// MariaDB ends every statement after this time. Since 11.6.2 it also refuses
/// to lock a row that has changed since the statement began, where a claim has
/// to pass over it; the comment is read by those versions alone.
expected<void> choose_mariadb_settings(link& on) {
  const auto seconds = static_cast<double>(
                         on.bounds().statement_timeout.count())
                       / 1e6;
  auto done = on.run("SET max_statement_time = " + std::to_string(seconds)
                     + "/*M!110602 , innodb_snapshot_isolation = OFF*/");
  return done ? expected<void>{} : tl::make_unexpected(done.error());
}

/// The connector accepts a session that is not encrypted although it was asked
/// for one.
expected<void> check_encryption(link& on) {
  auto told = on.run("SHOW SESSION STATUS LIKE 'Ssl_cipher'");
  if (!told)
    return tl::make_unexpected(told.error());
  if (!setting(*told->rows, "Ssl_cipher").empty())
    return {};
  return refuse(errc::connect,
                "the URL asks for TLS and the server offered none; set it up "
                "there, or leave tls out of the URL");
}

expected<void> apply_settings(link& on, product which,
                              const server_rules& rules) {
  if (rules.set_up) {
    for (const auto& text : *rules.set_up)
      if (auto done = on.run(text); !done)
        return tl::make_unexpected(done.error());
    return {};
  }
  auto done = choose_settings(on);
  return done && which == product::mariadb ? choose_mariadb_settings(on) : done;
}

} // namespace

expected<server> set_up(link& on, bool must_encrypt,
                        const server_rules& rules) {
  // This comes first, since a server that is too old may not know the settings.
  auto found = find_out(on, rules);
  if (!found)
    return found;
  if (auto done = apply_settings(on, found->which, rules); !done)
    return tl::make_unexpected(done.error());
  if (must_encrypt)
    if (auto done = check_encryption(on); !done)
      return tl::make_unexpected(done.error());
  return found;
}

} // namespace inbox::mysql
