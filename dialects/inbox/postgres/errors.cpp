#include "inbox/postgres/errors.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "inbox/store/schema/needed_tables.hpp"

namespace inbox::postgres {

namespace {

/// A whole code counts before its class, which is the first two letters.
constexpr std::pair<std::string_view, errc> by_code[] = {
  {"25006", errc::read_only},
  {"25P03", errc::connection_lost}, // idle in a transaction for too long
  {"28000", errc::login_refused},
  {"28P01", errc::login_refused},
  {"3D000", errc::login_refused},
  {"3F000", errc::schema},
  {"40001", errc::conflict},
  {"40P01", errc::conflict},
  {"42501", errc::statement},
  {"42601", errc::statement},
  {"42703", errc::schema},
  {"42804", errc::schema},
  {"42883", errc::schema},
  {"42P01", errc::schema},
  {"42P18", errc::schema},
  {"42846", errc::schema},
  {"53100", errc::full},
  {"53300", errc::connect},
  {"55P03", errc::busy},
  {"57014", errc::timed_out},
  {"57P01", errc::connection_lost},
  {"57P02", errc::connection_lost},
  {"57P03", errc::connection_lost},
  {"57P05", errc::connection_lost},
};

constexpr std::pair<std::string_view, errc> by_class[] = {
  {"08", errc::connection_lost},
  {"23", errc::constraint},
  {"54", errc::too_large},
};

std::string_view field(const PGresult* r, int which) noexcept {
  const char* text = PQresultErrorField(r, which);
  return text ? std::string_view{text} : std::string_view{};
}

/// The server ignores a schema in search_path that the user may not use.
constexpr std::string_view missing_schema_advice
  = "; check that the schema exists, that search_path or the table's name "
    "names it, and that the user has USAGE on it";

/// What to do about a failure, where the server's own words do not say it.
std::string_view advice(errc code) noexcept {
  switch (code) {
    case errc::read_only:
      return "; the connection will be reopened, to a writable server if the "
             "URL names one";
    case errc::full: return "; make room on the server's disk";
    case errc::connect:
      return "; lower the pool's size, or raise the server's max_connections "
             "or the CONNECTION LIMIT of role and database";
    case errc::schema:
      return "; create what is missing or correct the description";
    case errc::busy:
      return "; the statement waited for a lock held by another connection, "
             "see pg_blocking_pids()";
    default: return "";
  }
}

/// Whether a statement was ended while it waited for a row. The server then
/// tells which row, as in "while updating tuple (0,1) in relation "jobs"".
bool waited_for_row(const PGresult* refused) noexcept {
  const auto at = field(refused, PG_DIAG_CONTEXT);
  return at.starts_with("while ") && at.find(" tuple (") != at.npos;
}

bool contains_any(std::string_view message,
                  std::initializer_list<std::string_view> phrases) noexcept {
  return std::ranges::any_of(phrases, [message](std::string_view words) {
    return message.find(words) != message.npos;
  });
}

/// PgBouncer reports all of its own errors as 08P01, so only the text tells a
/// refused login from a server that is away.
bool is_refused_by_pooler(std::string_view message) noexcept {
  return contains_any(message, {"authentication failed", "no such user",
                                "no such database", "login rejected"});
}

constexpr std::string_view failed_shard_commit
  = "could not commit transaction for shard";

/// Citus reports a lost node as an I/O error or as an internal one, often with
/// the words of libpq or of the node. It does not translate its own.
bool names_lost_node(std::string_view sqlstate,
                     std::string_view message) noexcept {
  if (sqlstate == "58030")
    return contains_any(message,
                        {"failed to COPY to shard", "failed to complete COPY"});
  return sqlstate == "XX000"
         && contains_any(
           message,
           {failed_shard_commit, "failure on connection marked as essential",
            "server closed the connection", "no connection to the server",
            "connection not open", "could not receive data from server",
            "could not send data to server", "SSL SYSCALL error",
            "SSL connection has been closed", "terminating connection"});
}

/// Whether the server, parsing a prepared statement again, found that its
/// parameter types no longer fit. Other errors in triggers have a context.
bool has_outdated_parameters(const PGresult* refused) noexcept {
  const auto state = field(refused, PG_DIAG_SQLSTATE);
  // A trigger function has kept a plan for the old type of a column.
  if (state == "42804"
      && field(refused, PG_DIAG_SOURCE_FUNCTION).starts_with("plpgsql_param"))
    return true;
  return (state == "42883" || state == "42804" || state == "42846"
          || state == "42725")
         && !field(refused, PG_DIAG_STATEMENT_POSITION).empty()
         && field(refused, PG_DIAG_CONTEXT).empty();
}

} // namespace

errc classify(std::string_view sqlstate, std::string_view message) noexcept {
  if (names_lost_node(sqlstate, message))
    return errc::connection_lost;
  for (const auto& [code, meaning] : by_code)
    if (code == sqlstate)
      return meaning;
  for (const auto& [prefix, meaning] : by_class)
    if (sqlstate.substr(0, 2) == prefix)
      return meaning;
  return errc::statement;
}

std::string_view sqlstate_in(std::string_view message) noexcept {
  constexpr std::size_t length = 5;
  const auto is_letter = [](char c) {
    return (c >= '0' && c <= '9') || (c >= 'A' && c <= 'Z');
  };
  for (auto at = message.find(":  "); at != std::string_view::npos;
       at = message.find(":  ", at + 1)) {
    const auto code = message.substr(at + 3, length);
    if (code.size() == length && std::ranges::all_of(code, is_letter)
        && message.substr(at + 3 + length, 1) == ":")
      return code;
  }
  return {};
}

std::string scrub(std::string_view text, std::span<const std::string> secrets) {
  std::string clean{text};
  for (const auto& secret : secrets) {
    if (secret.empty())
      continue;
    for (auto at = clean.find(secret); at != std::string::npos;
         at = clean.find(secret, at + 3))
      clean.replace(at, secret.size(), "***");
  }
  while (!clean.empty() && (clean.back() == '\n' || clean.back() == ' '))
    clean.pop_back();
  std::ranges::replace(clean, '\n', ' ');
  std::erase(clean, '\t'); // libpq indents its second line
  return clean;
}

failure failure_of(const PGresult* refused,
                   std::span<const std::string> secrets) {
  const auto state = field(refused, PG_DIAG_SQLSTATE);
  auto message = scrub(field(refused, PG_DIAG_MESSAGE_PRIMARY), secrets);
  if (message.empty())
    message = scrub(PQresultErrorMessage(refused), secrets);
  const auto code = state.empty() || is_fatal(refused)
                      ? errc::connection_lost
                      : classify(state, message);
  const bool waited = code == errc::timed_out && waited_for_row(refused);
  const auto general = state == "3F000" ? missing_schema_advice
                                        : advice(waited ? errc::busy : code);
  const auto migration = state == "42P01" ? store::migration_advice(message)
                                          : std::string_view{};
  message += migration.empty() ? general : migration;
  return failure{code, std::move(message)}.with_native(state);
}

failure login_failure(std::string_view message, bool needs_password,
                      std::span<const std::string> secrets) {
  const auto state = sqlstate_in(message);
  auto code = classify(state);
  // Any other failure before the session stands means that the database could
  // not be reached. "permission denied for database" is about the login, too.
  if (needs_password || state == "42501"
      || (state == "08P01" && is_refused_by_pooler(message)))
    code = errc::login_refused;
  if (code != errc::login_refused)
    code = errc::connect;
  // The verbose message has the code in it, and ends in a line of the server's
  // source.
  auto text = scrub(message.substr(0, message.find("\nLOCATION:")), secrets);
  if (const auto at = text.find(state); !state.empty() && at != text.npos)
    text.erase(at, state.size() + 2);
  if (code == errc::login_refused)
    text += "; check user, password and database in the URL";
  else if (state == "53300")
    text += advice(errc::connect);
  else
    text += "; check host and port in the URL and that the server runs";
  return failure{code, std::move(text)}.with_native(state);
}

bool is_fatal(const PGresult* refused) noexcept {
  const auto severity = field(refused, PG_DIAG_SEVERITY_NONLOCALIZED);
  return severity == "FATAL" || severity == "PANIC";
}

bool is_node_lost(const PGresult* refused) noexcept {
  return classify(field(refused, PG_DIAG_SQLSTATE),
                  field(refused, PG_DIAG_MESSAGE_PRIMARY))
         == errc::connection_lost;
}

void commit_warnings::add(const PGresult* notice,
                          std::span<const std::string> secrets) {
  if (field(notice, PG_DIAG_SEVERITY_NONLOCALIZED) != "WARNING")
    return;
  if (field(notice, PG_DIAG_MESSAGE_PRIMARY)
        .starts_with("failed to commit transaction on"))
    causes_.push_back(std::exchange(last_, std::nullopt));
  else
    last_ = failure_of(notice, secrets);
}

std::optional<failure> commit_warnings::take_rejection(const PGresult* error) {
  last_.reset();
  auto causes = std::exchange(causes_, {});
  if (causes.size() != 1 || !causes.front()
      || !field(error, PG_DIAG_MESSAGE_PRIMARY)
            .starts_with(failed_shard_commit))
    return std::nullopt;
  // After trouble of the node itself, the commit may have happened.
  const auto kind = causes.front()->native().substr(0, 2);
  if (causes.front()->is_session_lost()
      || contains_any(kind, {"53", "57", "58", "XX"}))
    return std::nullopt;
  return std::move(causes.front());
}

bool is_stale(const PGresult* refused) noexcept {
  const auto state = field(refused, PG_DIAG_SQLSTATE);
  // Of the many causes of 0A000, only this one is about a prepared statement.
  return state == "26000" || has_outdated_parameters(refused)
         || (state == "0A000"
             && field(refused, PG_DIAG_SOURCE_FUNCTION)
                  == "RevalidateCachedQuery");
}

failure as_retryable(const failure& stale) {
  return failure{errc::conflict,
                 "the table has changed since the statement was prepared: "
                   + stale.message()}
    .with_native(stale.native());
}

} // namespace inbox::postgres
