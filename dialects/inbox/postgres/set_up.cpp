#include "inbox/postgres/set_up.hpp"

namespace inbox::postgres {

namespace {

/// The first that tells of generated columns, which the start asks for.
constexpr int oldest = 120000;

/// These settings count before those of the database, the user or the service.
/// Without bitmap scans a claim walks its index: the server would otherwise
/// read and sort all waiting rows as long as its statistics are old (B02).
/// Without scans of whole tables a plan that was made while the table was empty
/// still serves once it is large. The SELECT sets what older servers do not
/// know. From 11 on a plan that needs such a scan counts as costly, and would
/// be compiled. From 12 on a statement is planned once, whatever its values.
/// No limit on idle sessions or on transactions ends one while its handler runs
/// (B49): the job would run again and again without spending an attempt.
constexpr const char* set_up_text
  = "SET TimeZone = 'UTC'; SET DateStyle = 'ISO'; "
    "SET bytea_output = 'hex'; SET extra_float_digits = 3; "
    "SET default_transaction_isolation = 'read committed'; "
    "SET enable_bitmapscan = off; SET enable_seqscan = off; "
    "SELECT version(), (SELECT count(*) FROM (SELECT set_config(name, CASE "
    "name WHEN 'jit' THEN 'off' WHEN 'plan_cache_mode' THEN "
    "'force_generic_plan' ELSE '0' END, false) FROM pg_catalog.pg_settings "
    "WHERE name IN ('jit', 'plan_cache_mode', 'idle_session_timeout', "
    "'idle_in_transaction_session_timeout', 'transaction_timeout') OFFSET 0) "
    "AS kept)";

/// Behind a pooler by transaction: only settings that a pooler takes from one
/// of the server's sessions to the next. Any other would be left to strangers.
constexpr const char* set_up_pooled
  = "SET TimeZone = 'UTC'; SET DateStyle = 'ISO'; SELECT version(), "
    "current_setting('default_transaction_isolation')";

/// Ends a wait for a lock before the statement's time-out does. The server then
/// says what it waited for, nothing is in doubt and the session stays.
std::string bound_lock_waits(duration statement_timeout) {
  const auto longest = std::chrono::ceil<std::chrono::milliseconds>(
    statement_timeout * 3 / 4);
  return "SET lock_timeout = " + std::to_string(longest.count()) + "; ";
}

/// Gives the server the client's keepalive timers, unless its own are shorter,
/// so that it frees the locks of a machine that has vanished. Keepalives pause
/// while a reply is unacknowledged; tcp_user_timeout covers that case.
std::string probe_client(PGconn* client) {
  if (effective_option(client, "keepalives") == "0")
    return {};
  const auto timer = [client](std::string_view name) -> std::int64_t {
    return std::min(positive_option(client, name, 0), 32'767);
  };
  const auto idle = timer("keepalives_idle");
  const auto interval = timer("keepalives_interval");
  const auto count = timer("keepalives_count");
  const auto total = idle * interval * count == 0 ? 0 : idle + interval * count;
  const auto row = [](const std::string& name, std::int64_t number) {
    return "('tcp_" + name + "', " + std::to_string(number) + ")";
  };
  return "SELECT set_config(name, wanted::text, false) FROM (VALUES "
         + row("keepalives_idle", idle) + ", "
         + row("keepalives_interval", interval) + ", "
         + row("keepalives_count", count) + ", "
         + row("user_timeout", std::min<std::int64_t>(total, 86'400) * 1000)
         + ") AS timers(name, wanted) WHERE wanted > 0 AND "
           "current_setting(name, true)::int NOT BETWEEN 1 AND wanted; ";
}

/// From 14 on the server can notice within a second that the client of a
/// running statement is gone. A server on Windows refuses the setting.
expected<void> check_client_during_statements(session& s) {
  if (PQserverVersion(s.on.raw()) < 140000)
    return {};
  return s.on
    .run("SELECT set_config('client_connection_check_interval', '1s', false)",
         within(s.settings.connect_timeout))
    .transform([](const result_ptr&) {});
}

/// An SQL_ASCII database stores any bytes. If the server validated them as
/// UTF-8 on the way out, one bad job would fail every claim.
expected<void> adapt_to_encoding(session& s) {
  const char* reported = PQparameterStatus(s.on.raw(), "server_encoding");
  const std::string_view encoding = reported ? reported : "UTF8";
  s.is_utf8 = encoding == "UTF8";
  if (encoding != "SQL_ASCII")
    return {};
  return s.on
    .ask("SET client_encoding = 'SQL_ASCII'",
         within(s.settings.connect_timeout))
    .transform([](const result_ptr&) {});
}

/// Citus cannot run an INSERT ... SELECT by a generic plan. By default it waits
/// 30 seconds for a node that hangs.
expected<void> adapt_to_citus(session& s) {
  const auto timeout = std::clamp<duration>(s.settings.connect_timeout, 10ms,
                                            1h);
  const auto text
    = "SET plan_cache_mode = auto; SET citus.node_connection_timeout = "
      + std::to_string(timeout / 1ms);
  return s.on.ask(text.c_str(), within(timeout))
    .transform([](const result_ptr&) {});
}

std::string set_up_sql(const session& s, bool is_pooled,
                       const server_rules& rules) {
  if (!rules.set_up)
    return (is_pooled ? set_up_pooled
                      : bound_lock_waits(s.settings.statement_timeout)
                          + probe_client(s.on.raw()) + set_up_text)
           + ", to_regclass('pg_dist_partition') IS NOT NULL";
  std::string text;
  for (const auto& statement : *rules.set_up)
    text += statement + "\n;";
  return text + "SELECT version()"
         + (is_pooled ? ", current_setting('default_transaction_isolation')"
                      : "");
}

} // namespace

expected<server_facts> check_server(int number, std::string_view version,
                                    std::string_view banner,
                                    const server_rules& rules) {
  server_facts facts{"PostgreSQL",
                     std::string{version.substr(0, version.find(' '))}};
  if (rules.accepts)
    return rules.check(banner).transform([&] { return facts; });
  if (banner.find("CockroachDB") != std::string_view::npos)
    return refuse(errc::server_too_old,
                  "the server is CockroachDB, whose row locks differ from "
                  "those of Postgres; PostgreSQL 12 or newer is needed");
  if (number < oldest)
    return refuse(errc::server_too_old, "the server is PostgreSQL "
                                          + facts.version
                                          + "; 12 or newer is needed");
  return facts;
}

expected<server_facts> set_up(session& s, bool is_pooled,
                              const server_rules& rules) {
  const auto text = set_up_sql(s, is_pooled, rules);
  auto result = s.on.ask(text.c_str(), within(s.settings.connect_timeout));
  if (!result)
    return std::unexpected(result.error());
  if (is_pooled
      && PQgetvalue(result->get(), 0, 1) != std::string_view{"read committed"})
    return refuse(
      errc::connect,
      "behind a pooler the default isolation level applies, and it is "
        + std::string{PQgetvalue(result->get(), 0, 1)}
        + "; ALTER ROLE ... SET default_transaction_isolation = "
          "'read committed'");
  auto adapted = adapt_to_encoding(s);
  if (adapted && !is_pooled && !rules.set_up)
    adapted = check_client_during_statements(s);
  s.on.set_citus(!rules.set_up && *PQgetvalue(result->get(), 0, 2) == 't');
  if (adapted && !is_pooled && s.on.is_citus())
    adapted = adapt_to_citus(s);
  if (!adapted)
    return std::unexpected(adapted.error());
  const char* version = PQparameterStatus(s.on.raw(), "server_version");
  return check_server(PQserverVersion(s.on.raw()),
                      version ? version : "unknown",
                      PQgetvalue(result->get(), 0, 0), rules);
}

} // namespace inbox::postgres
