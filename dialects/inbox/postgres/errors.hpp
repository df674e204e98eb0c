#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include <libpq-fe.h>

#include "inbox/values/error.hpp"

namespace inbox::postgres {

/// The code of an SQLSTATE; `errc::statement` when it has no code of its own.
/// @param message tells a node that Citus has lost from other errors.
errc classify(std::string_view sqlstate,
              std::string_view message = {}) noexcept;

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

/// Citus ends a commit with the same error whether the node has rejected it or
/// was lost. The node's own error comes before that, as a warning.
class commit_warnings {
public:
  void add(const PGresult* notice, std::span<const std::string> secrets);

  /// Forgets the warnings that came before this error.
  /// @returns the node's error, if the commit has certainly failed.
  [[nodiscard]] std::optional<failure> take_rejection(const PGresult* error);

private:
  std::optional<failure> last_;
  /// For each node that has failed to commit, the warning before that news.
  std::vector<std::optional<failure>> causes_;
};

} // namespace inbox::postgres
