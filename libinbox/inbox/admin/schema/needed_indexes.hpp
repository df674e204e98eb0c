#pragma once

// Which indexes a queue needs, for migrations and for the doctor.

#include "inbox/statements/needed_index.hpp"

namespace inbox {

/// The index for fair turns and limits, if the queue needs it.
expected<std::optional<needed_index>>
needed_turn_index(const dialect& sql, const subscription& queue);

/// All other indexes: those of a standard table, or those that the claims on a
/// described table need.
std::vector<needed_index> needed_indexes(const database& target,
                                         const subscription& queue);

/// Rewrites the SQL that findings advise where it would fail or do nothing:
/// beside an invalid index, on partitions, on long columns or on an old server.
void adapt_fixes(const database& target, connection& link,
                 const server_facts& server, const subscription& queue,
                 findings& all);

} // namespace inbox
