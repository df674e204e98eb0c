#pragma once

#include <string>
#include <string_view>

#include "inbox/statements/dialect.hpp"

namespace inbox {

/// Prepares an application's statement for a transaction that it shares with
/// the library, and numbers its placeholders where the database needs that.
/// @returns `errc::statement` if it could end the transaction, or if it does
/// not
///          have a placeholder for each value.
expected<std::string> to_native_statement(const dialect& sql,
                                          std::string_view text,
                                          std::size_t values);

} // namespace inbox
