#pragma once

#include <map>

#include "inbox/mysql/claim_indexes.hpp"
#include "inbox/sql/key_order.hpp"

namespace inbox::mysql {

/// A claim of a queue with `ordered_by_key`. The server would run all parts of
/// a single statement, so the connection runs them one by one, as needed.
struct key_claim {
  std::uint32_t rows = 0; ///< the most that it returns
  statement window;       ///< Claims from the window.
  statement is_full;      ///< Returns a row if due jobs lie behind the window.
  statement keyed;        ///< Claims from the heads of all keys.
  statement all;          ///< Claims from those and the jobs without a key.
};

/// @param indexes outlives the result.
sql::key_terms terms_of(const table& jobs, const claim_indexes& indexes);

/// The claims of a queue with `ordered_by_key`, by their limit.
std::map<std::uint32_t, key_claim> key_claims(const inbox::dialect& speaks,
                                              const subscription& queue,
                                              const claim_indexes& indexes);

/// Puts the first statement of each of these claims.
void put_key_claims(statement_set& set, const inbox::dialect& speaks,
                    std::string_view claim_index);

/// Takes the heads of the keys of `due`, which selects `id_and_key`.
statement claim_of_heads(const inbox::dialect& speaks,
                         const sql::key_terms& terms, const sql::fragment& due);

/// @returns `errc::unsupported_form` for order by key in the row lock form.
expected<void> check_key_order(const subscription& queue);

} // namespace inbox::mysql
