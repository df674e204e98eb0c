#pragma once

#include "inbox/statements/admin_query.hpp"
#include "inbox/statements/dialect.hpp"

namespace inbox::sql {

/// Where databases differ in the statements about records.
struct record_style {
  std::string_view time = "$"; ///< Makes the time column `$` comparable.
  std::string_view no_lease = "DEFAULT"; ///< What a row without a lease holds.
};

/// What an outbox runs on a table of records.
expected<record_statements> records(const dialect& speaks, const table& t,
                                    const record_style& style = {});

/// What `dialect::administer` returns for a query about records.
expected<statement> administer_records(const dialect& speaks, const table& t,
                                       const admin_query& what,
                                       const record_style& style);

} // namespace inbox::sql
