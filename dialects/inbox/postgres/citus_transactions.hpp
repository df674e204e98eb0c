#pragma once

// The statements that make a transaction on Citus behave as on one server. An
// empty result means that none is needed.

#include <string>
#include <string_view>
#include <vector>

namespace inbox::postgres {

/// Sent before a query that locks rows. A shard move waits only for writers, so
/// it would leave those locks behind. This makes the transaction a writer.
std::string hold_shard_before(std::string_view text);

/// Sent after BEGIN or set_config. Citus passes no settings to a table's node,
/// where the statements are planned and wait for locks.
std::string share_settings_after(std::string_view text);

/// The statements of a text that changes tables. Citus would send the whole
/// text to a node for each of them, so they have to run one by one.
std::vector<std::string> split_schema_changes(std::string_view text);

} // namespace inbox::postgres
