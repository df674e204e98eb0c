#pragma once

#include <string_view>

#include "inbox/statements/writer.hpp"

namespace inbox::sql {

/// Writes `prefix` and the column's exact form, or nothing if the dialect needs
/// none.
/// @param prefix a string literal; it is not copied.
fragment exact_text(const table_column* column, std::string_view prefix);

/// The column equals the bound text byte for byte. The condition keeps the
/// plain comparison as well, because only that one can use an index.
fragment equals_exactly(const table_column* column, placeholder::meaning text);

/// `of_group` for a standard table, in a select that orders by the group and
/// begins in the middle of an index. MariaDB would follow an equality from the
/// group's first entry, and ignore the range behind it.
fragment of_group_for_range(const table& jobs);

} // namespace inbox::sql
