#pragma once

#include <span>
#include <string>

#include "inbox/statements/driver.hpp"

namespace inbox::store {

/// An application's statement, in the database's own syntax.
struct user_statement {
  std::string text;
  std::span<const value> values;
};

/// Runs the statements with the connection's present settings, until one fails.
[[nodiscard]] inline expected<void>
execute_each(connection& database, std::span<const user_statement> statements) {
  for (const auto& [text, values] : statements)
    if (auto done = database.execute_pipelined(text, values); !done)
      return done;
  return {};
}

/// Implemented by a `connection` that overrides settings of the server.
class server_settings {
public:
  virtual ~server_settings() = default;

  /// Runs the statements with the server's time zone, modes and planner, and
  /// then returns to the library's.
  /// @pre a transaction is open, which the caller rolls back after an error.
  [[nodiscard]] virtual expected<void>
  execute_with_server_settings(std::span<const user_statement> statements) = 0;
};

} // namespace inbox::store
