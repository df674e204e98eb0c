#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "inbox/mysql/client.hpp"
#include "inbox/mysql/server.hpp"
#include "inbox/statements/insertion.hpp"

namespace inbox::mysql {

/// A connection of the service's, while the library adds rows on it. Exceptions
/// of the connector become failures.
class lent_session {
public:
  explicit lent_session(::sql::Connection& of) : of_{of} {}

  /// Finds out what the server is. The session then speaks UTF-8 and UTC, as
  /// the values do, and refuses what it would cut off. This takes one round
  /// trip, or three together with `leave` when the session did otherwise.
  expected<void> enter();
  /// Gives the session its own settings back.
  expected<void> leave();

  /// Runs a text that answers no rows.
  expected<void> run(const std::string& text);

  /// Runs a statement about rows of a table. It is prepared once when the same
  /// one comes again.
  /// @returns the first value of each row that it answers; the ids of an
  ///          insert's rows.
  expected<std::vector<value>> run(const std::shared_ptr<const statement>& what,
                                   std::span<const value> values,
                                   const table& of);

  /// Runs any statement.
  /// @returns the cells of the rows that the server returns.
  expected<std::vector<value>> run_plain(const std::string& text,
                                         std::span<const value> values);

  const server& peer() const noexcept { return peer_; }

  /// Whether an insert has succeeded whose ids take another statement to read.
  bool has_inserted() const noexcept { return has_inserted_; }

  /// Whether the server has ended the transaction with this failure.
  bool has_ended(const failure& why) const noexcept;

private:
  expected<std::vector<value>> run_one(const statement& what,
                                       const std::string& text,
                                       std::span<const value> values,
                                       const table& of);
  expected<void> prepare(const std::string& text);
  expected<void> bind(std::span<const value> values);
  std::vector<value> answer_of(const statement& what,
                               std::span<const value> values, const table& of);
  shared_rows ask(const std::string& text);

  ::sql::Connection& of_;
  server peer_;
  bool ends_at_lock_waits_ = false;
  bool has_inserted_ = false;
  std::string speak_as_before_; ///< restores the settings that were changed
  prepared_ptr prepared_;
  std::string requested_; ///< the text that `prepared_` stands for
  /// What was prepared instead, for a user who may not read the new ids.
  std::optional<std::string> substitute_;
};

} // namespace inbox::mysql
