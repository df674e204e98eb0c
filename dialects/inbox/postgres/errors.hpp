#pragma once

#include <span>
#include <string>
#include <string_view>

#include <libpq-fe.h>

#include "inbox/values/error.hpp"

namespace inbox::postgres {

/// The code of an SQLSTATE; `errc::statement` when it has no code of its own.
errc classify(std::string_view sqlstate) noexcept;

/// The SQLSTATE in a message of libpq's, as in "FATAL:  28P01: ..."; empty
/// without one. Of a refused login there is nothing else to read it from.
std::string_view sqlstate_in(std::string_view message) noexcept;

/// The text in one line, with "***" in place of each secret.
std::string scrub(std::string_view text, std::span<const std::string> secrets);

/// Why the server refused a statement.
/// @param secrets are not shown in the failure.
failure failure_of(const PGresult* refused,
                   std::span<const std::string> secrets);

/// Why a connection could not be opened.
/// @param needs_password the server asked for a password, and there was none.
failure login_failure(std::string_view message, bool needs_password,
                      std::span<const std::string> secrets);

/// Whether the refusal has ended the session.
bool is_fatal(const PGresult* refused) noexcept;

/// Whether a statement has to be prepared again: the server has forgotten it,
/// or a column that it uses has another type now (B64).
bool is_stale(const PGresult* refused) noexcept;

/// The error of a stale statement as a conflict: it wrote nothing, and the next
/// attempt prepares it again.
failure as_retryable(const failure& stale);

/// Whether Citus lost the table's node, which may have committed all the same.
bool is_node_lost(const PGresult* refused) noexcept;

} // namespace inbox::postgres
