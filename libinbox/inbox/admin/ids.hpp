#pragma once

#include <span>
#include <vector>

#include "inbox/table/subscription.hpp"
#include "inbox/values/value.hpp"

namespace inbox {

class connection;
struct table_facts;

/// Converts ids to the type of the table's id; a text is read as `id_text`
/// writes it. The database is asked for the type if there are any ids.
/// @returns `errc::schema` when there is no such table, and
///          `errc::invalid_setting` for what is no number where ids are.
expected<std::vector<value>> read_ids(std::span<const value> given,
                                      connection& from, const subscription& of);

/// Converts ids as `read_ids` does, with columns that were read before.
expected<std::vector<value>> typed_ids(std::span<const value> given,
                                       const expected<table_facts>& there,
                                       const subscription& of);

} // namespace inbox
