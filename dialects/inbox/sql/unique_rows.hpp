#pragma once

#include "inbox/sql/history.hpp"
#include "inbox/sql/mend.hpp"

namespace inbox::sql {

/// The statements that add a row which has a unique key.
/// @param insert writes the row's columns, the key among them. Where the key is
///        there, it answers nothing or is refused.
/// @param how a waiting row is written, as when a dead letter comes back.
/// @param free nobody holds the row.
/// @param reading ends the select of the row that has the key, for a database
///        that would otherwise show it as it was when the transaction began.
///        Such a select reads the key's index alone, which has finished rows.
unique_row_statements insert_unique(const dialect& speaks, const table& t,
                                    statement insert, const mending_style& how,
                                    const history_style& lines,
                                    const fragment& free,
                                    std::string_view reading = "");

} // namespace inbox::sql
