#pragma once

#include "inbox/sql/examine.hpp"

namespace inbox::sql {

/// Reports waiting jobs whose group equals the queue's only under the column's
/// collation. The queue does not claim them, and a search for unknown groups by
/// the index skips them.
/// @pre the dialect has `dialect_traits::exact_text`.
findings check_similar_groups(const check_context& context);

} // namespace inbox::sql
