#pragma once

#include <string_view>

#include "inbox/table/table.hpp"

namespace inbox {

/// The name of the standard outbox table, unless the caller chooses another.
inline constexpr std::string_view standard_outbox_name = "inbox_outbox";

/// The standard outbox table, which `create_outbox` and `inboxctl init` create.
/// It holds any number of message names. A processed record is deleted.
table_spec standard_outbox_spec(const table_name& name);

/// The checked description of the standard outbox table.
/// @param name "name" or "schema.name".
expected<table> standard_outbox(std::string_view name = standard_outbox_name);

/// Whether `description` is that of a standard outbox table, under any name.
bool is_standard_outbox(const table& description);

/// The table of Debezium's outbox event router: `id`, `aggregatetype`,
/// `aggregateid`, `type` and `payload`. One relay sends all its records.
/// @param sequence a growing integer column that orders the records. Without
///        one they have no order, because `id` is a random UUID. With one, the
///        table also needs the standard outbox's columns `attempts`, `run_at`,
///        `locked_until`, `created_at` and `last_error`.
table_spec debezium_outbox_spec(const table_name& name,
                                std::string_view sequence = {});

/// The checked description of Debezium's outbox table.
/// @param name "name" or "schema.name".
/// @param sequence as in `debezium_outbox_spec`.
expected<table> debezium_outbox(std::string_view name,
                                std::string_view sequence = {});

/// Whether `description` has the columns of Debezium's outbox table, and so
/// takes each message's name from `aggregatetype`.
bool is_debezium_outbox(const table& description);

/// Whether the table has a key, leases, and ids that say which record is older.
bool can_keep_order(const table& description);

} // namespace inbox
