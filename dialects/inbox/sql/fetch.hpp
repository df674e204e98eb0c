#pragma once

#include <functional>
#include <span>

#include "inbox/statements/lent_client.hpp"
#include "inbox/statements/trip.hpp"

namespace inbox::sql {

/// Runs a fetch for these ids.
/// @returns the rows that it read, in one set or in several.
using fetch_reader = std::function<expected<std::vector<shared_rows>>(
  std::span<const value_view> ids)>;

/// Reads the rows whose ids a claim took. It runs in the transaction that took
/// them, and keeps the order of the claim.
/// @returns a refusal, after which the transaction has to be rolled back.
expected<claimed_rows> fetch_rows(const statement_set& set, claimed_rows taken,
                                  const fetch_reader& read);

/// Lends the connection whose transaction took the rows.
using lender = std::function<std::unique_ptr<lent_client>()>;

/// Reads the rows whose ids a claim took by the table's fetch function.
/// @pre the fetch is a function, and a transaction is open.
expected<claimed_rows> call_fetch(const statement_set& set, claimed_rows taken,
                                  const lender& lend);

/// The values of one column, row by row.
std::vector<value_view> column_of(const row_set& rows, std::size_t column);

/// Checks that a claim and a fetch give back the columns that the rows are put
/// together from. Other events, and claims without a fetch, need none.
/// @returns `errc::schema`, naming the first column that is missing.
expected<void> check_fetched(const statement_set& set, event what,
                             std::span<const std::string> columns);

} // namespace inbox::sql
