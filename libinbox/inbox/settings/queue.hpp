#pragma once

#include "inbox/settings.hpp"
#include "inbox/settings/section.hpp"

namespace inbox::settings {

/// Reads the keys of [database]. Errors stay in `in`.
database_settings read_database_keys(section& in);

/// Reads the keys that say how a queue is served. Errors stay in `in`.
subscription_settings read_settings(section& in, subscription_settings how);

/// Reads one section [queue.NAME] with its [queue.NAME.columns] and checks
/// everything that needs no database.
/// @param standard what a queue without a table starts from; may be null.
expected<queue_settings> read_queue(section& in,
                                    const queue_settings* standard);

/// Reads one section [outbox.NAME], the same way.
expected<record_settings> read_outbox(section& in);

/// Reads what describes the table: its name, form, clock and opening, the
/// columns by role and `data`. Faults stay in `in`.
/// @param all_columns set when the file leaves the data columns to the
///        database.
table_spec read_table(section& in, bool& all_columns);

/// The same for a table of records, where the messages' name takes the place of
/// the group.
table_spec read_records(section& in);

} // namespace inbox::settings
