#pragma once

#include <string>
#include <vector>

#include "inbox/table/subscription.hpp"
#include "inbox/values/value.hpp"

namespace inbox {

class connection;

/// Ids as `id_text` shows them, for the type that the table's id is of. The
/// database is asked for it if there are any.
/// @returns `errc::schema` when there is no such table, and
///          `errc::invalid_setting` for what is no number where ids are.
expected<std::vector<value>> read_ids(const std::vector<std::string>& texts,
                                      connection& from, const subscription& of);

} // namespace inbox
