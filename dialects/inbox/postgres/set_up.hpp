#pragma once

#include "inbox/postgres/session.hpp"
#include "inbox/statements/dialect.hpp"
#include "inbox/table/own_dialect.hpp"

namespace inbox::postgres {

/// Checks that the server's SQL and locks are those that the statements are
/// made for.
/// @param number as libpq gives it: 150020 for 15.20.
/// @param version as `server_version` says it: "15.20 (Debian 15.20-1)".
/// @param banner what `SELECT version()` answers.
/// @returns `errc::server_too_old`, naming the server and what is needed.
expected<server_facts> check_server(int number, std::string_view version,
                                    std::string_view banner,
                                    const server_rules& rules = {});

/// Prepares a new session so that it speaks UTC, works at READ
/// COMMITTED and claims by the index, whatever the server's own settings are.
/// @param is_pooled whether each transaction may run in another session of the
///        server's.
/// @returns what `check_server` returns. Behind a pooler, `errc::connect` for
///          sessions at another isolation level.
expected<server_facts> set_up(session& s, bool is_pooled,
                              const server_rules& rules = {});

/// Takes back the planner settings and lifted limits of `set_up`, for a session
/// that runs the queries of handlers instead of claims.
constexpr std::string_view reset_for_handlers
  = "RESET enable_bitmapscan; RESET enable_seqscan; RESET jit; "
    "RESET plan_cache_mode; RESET idle_in_transaction_session_timeout; "
    "SELECT set_config('transaction_timeout', NULL, false) "
    "WHERE current_setting('transaction_timeout', true) IS NOT NULL";

/// Gives the open transaction the server's values of the settings that `set_up`
/// overrides, and keeps the present ones for `use_library_settings`. Both take
/// `true`, because only a statement with a value is pipelined.
constexpr std::string_view use_server_settings
  = "SELECT set_config('inbox.own_' || name, current_setting(name), $1), "
    "set_config(name, NULL, $1) FROM unnest(ARRAY['TimeZone', 'DateStyle', "
    "'extra_float_digits', 'enable_bitmapscan', 'enable_seqscan', 'jit', "
    "'plan_cache_mode']) AS name";

constexpr std::string_view use_library_settings
  = "SELECT set_config(name, current_setting('inbox.own_' || name), $1) "
    "FROM unnest(ARRAY['TimeZone', 'DateStyle', 'extra_float_digits', "
    "'enable_bitmapscan', 'enable_seqscan', 'jit', 'plan_cache_mode']) AS name";

} // namespace inbox::postgres
