#pragma once

#include <optional>
#include <string>

#include "inbox/statements/dialect.hpp"

namespace inbox {

/// A value for a client that binds only text, in an unknown character set.
struct text_parameter {
  std::string prefix{}; ///< SQL before the placeholder
  /// The text to bind. Without it, `prefix` is the whole expression.
  std::optional<std::string> text{};
  std::string suffix{}; ///< SQL after the placeholder
};

/// Encodes a value for a column of `target`.
/// @returns `errc::wrong_type` for binary data that the column cannot store.
expected<text_parameter> to_text_parameter(const dialect& sql,
                                           const table& target,
                                           const table_column& column,
                                           const value_view& cell);

/// Encodes UTF-8 as a Postgres expression of the type `text`.
text_parameter to_postgres_text(std::string_view text);

} // namespace inbox
