#pragma once

#include "inbox/sqlite/prepared_queue.hpp"
#include "inbox/sqlite/session_keys.hpp"

namespace inbox::sqlite {

/// The rows that a claim has selected and not taken yet.
struct selected_rows {
  row_set::builder rows;
  std::uint32_t asked; ///< the limit of the claim
};

/// The position of a role's column in the rows of a claim. With a custom fetch,
/// they have fewer columns than the table.
std::optional<std::size_t> place_of(const table& t, column_role role);

/// Selects rows in claim order.
/// @param keys in the advisory form takes the key of each row. A row whose key
///        somebody holds is passed over.
expected<selected_rows> select_rows(prepared_queue& with, bindings values,
                                    const claim_order& order,
                                    session_keys& keys);

/// Runs a claim of the service's own, which writes the lease itself.
/// @returns what it gave back, with its own names for the columns.
expected<claimed_rows> take_rows(prepared_queue& with, bindings values,
                                 const claim_order& order);

/// Reads the rows whose ids a claim took, in the transaction that took them.
expected<claimed_rows> fetch_rows(open_file& in, prepared_queue& with,
                                  bindings values, claimed_rows taken);

/// Checks that a claim and a fetch of the service's own give back what is
/// needed.
expected<void> check_columns(prepared_queue& with);

/// The `n`-th value of a row; its octets live until the next step. SQLite has
/// no types for times, booleans and JSON, and so the description tells them. A
/// value that does not read as described stays as it is.
value_view typed(const table_column& c, const prepared& from, int n);

} // namespace inbox::sqlite
