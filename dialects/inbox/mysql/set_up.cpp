#include "inbox/mysql/set_up.hpp"

#include "inbox/mysql/client.hpp"
#include "inbox/mysql/cluster.hpp"
#include "inbox/mysql/tls.hpp"
#include "inbox/values/text/numbers.hpp"

namespace inbox::mysql {

namespace {

/// Reads the second column of the row that has this name in the first one.
std::string_view setting(const row_set& rows, std::string_view name) {
  for (std::size_t i = 0; i < rows.size(); ++i)
    if (rows.at(i, 0).as_text() == name)
      return rows.at(i, 1).as_text().value_or("");
  return {};
}

/// A session that holds a lock is idle for as long as the handler of its row
/// runs (B49). MySQL takes a year at most.
constexpr auto for_ever = "31536000";

/// These settings count before those of the server.
std::vector<std::string> common_settings(const session_settings& bounds) {
  const auto locks = std::to_string(whole_seconds(bounds.busy_timeout));
  return {"SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED",
          "SET @inbox_time_zone = @@time_zone, @inbox_sql_mode = @@sql_mode, "
            + library_settings()
            + ", autocommit = 1, innodb_lock_wait_timeout = " + locks
            + ", lock_wait_timeout = " + locks
            + ", wait_timeout = " + for_ever};
}

/// Some builds report wsrep_on although they have no Galera provider.
std::string_view cluster_of(const row_set& variables) {
  if (setting(variables, "wsrep_on") == "ON"
      && setting(variables, "wsrep_provider") != "none")
    return galera;
  if (setting(variables, "group_replication_single_primary_mode") == "OFF"
      && !setting(variables, "group_replication_group_name").empty())
    return group_replication;
  return {};
}

expected<server> find_out(link& on, const server_rules& rules) {
  auto told = on.run("SHOW VARIABLES WHERE Variable_name IN ('version', "
                     "'max_allowed_packet', 'innodb_rollback_on_timeout', "
                     "'log_bin', 'binlog_format', 'have_ssl', 'wsrep_on', "
                     "'wsrep_provider', 'group_replication_group_name', "
                     "'group_replication_single_primary_mode')");
  if (!told)
    return std::unexpected(told.error());
  const auto& rows = told->rows;
  auto found = check_server(setting(*rows, "version"), rules);
  if (!found)
    return found;
  found->largest_packet = parse_number<std::uint64_t>(
                            setting(*rows, "max_allowed_packet"))
                            .value_or(0);
  found->logs_statements = setting(*rows, "log_bin") == "ON"
                           && setting(*rows, "binlog_format") == "STATEMENT";
  // MySQL 8.4 dropped the variable, and enables TLS by default.
  const auto has_tls = setting(*rows, "have_ssl");
  found->offers_tls = has_tls.empty() || has_tls == "YES";
  found->rolls_back_on_timeout = setting(*rows, "innodb_rollback_on_timeout")
                                 != "OFF";
  found->cluster = cluster_of(*rows);
  return found;
}

/// MariaDB ends every statement after this time. Since 11.6.2 it also refuses
/// to lock a row that has changed since the statement began, where a claim has
/// to pass over it; the comment is read by those versions alone.
/// A limit on idle transactions would roll back the claim of a slow handler,
/// and its job would run again without using up an attempt.
std::string mariadb_settings(const session_settings& bounds) {
  const std::chrono::duration<double> limit = bounds.statement_timeout;
  return "SET max_statement_time = " + real_text(limit.count())
         + ", idle_transaction_timeout = 0"
           ", idle_readonly_transaction_timeout = 0"
           ", idle_write_transaction_timeout = 0"
           "/*M!110602 , innodb_snapshot_isolation = OFF*/";
}

/// The connector accepts a session that is not encrypted although it was asked
/// for one.
expected<void> check_encryption(link& on) {
  auto told = on.run("SHOW SESSION STATUS LIKE 'Ssl_cipher'");
  if (!told)
    return std::unexpected(told.error());
  if (!setting(*told->rows, "Ssl_cipher").empty())
    return {};
  return refuse(errc::connect,
                "the URL asks for TLS and the server offered none; set it up "
                "there, or leave tls out of the URL");
}

expected<void> apply_settings(link& on, product which,
                              const server_rules& rules) {
  auto texts = rules.set_up.value_or(common_settings(on.bounds()));
  if (!rules.set_up && which == product::mariadb)
    texts.push_back(mariadb_settings(on.bounds()));
  for (const auto& text : texts)
    if (auto done = on.run(text); !done)
      return std::unexpected(done.error());
  return {};
}

/// A lease may be settled, or a reply read, on another node than the one that
/// wrote it. Statements then wait until this node has applied that write.
expected<void> wait_for_other_nodes(link& on, std::string_view cluster) {
  return on
    .run(cluster == galera
           ? "SET wsrep_sync_wait = @@wsrep_sync_wait | 3"
           : "/*!80014 SET group_replication_consistency = "
             "IF(@@group_replication_consistency LIKE '%AFTER', "
             "'BEFORE_AND_AFTER', 'BEFORE') */")
    .transform([](const answer&) {});
}

} // namespace

expected<server> set_up(link& on, const address& where,
                        const server_rules& rules) {
  // This comes first, since a server that is too old may not know the settings.
  auto found = find_out(on, rules);
  if (!found)
    return found;
  if (auto done = apply_settings(on, found->which, rules); !done)
    return std::unexpected(done.error());
  if (where.tls)
    if (auto done = check_encryption(on); !done)
      return std::unexpected(done.error());
  if (where.single_writer)
    found->cluster = {};
  if (!found->cluster.empty())
    if (auto done = wait_for_other_nodes(on, found->cluster); !done)
      return std::unexpected(done.error());
  if (auto warning = tls_warning(where, found->offers_tls,
                                 loaded_client_library().vendor))
    found->facts.notes.push_back(std::move(*warning));
  return found;
}

} // namespace inbox::mysql
