#pragma once

#include "inbox/mysql/product.hpp"
#include "inbox/statements/dialect.hpp"

namespace inbox::mysql {

/// Makes the statements look for the key before they insert, in its unique
/// index. At every isolation level, an insert that InnoDB refuses locks the gap
/// before the key, and the jobs that belong there wait for the transaction.
void avoid_gap_locks(unique_row_statements& statements,
                     const inbox::dialect& speaks, product which,
                     const table& jobs);

/// Ends the query for a key's job that runs before an insert.
std::string_view level_condition(product which);

} // namespace inbox::mysql
