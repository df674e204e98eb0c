#pragma once

#include "inbox/admin.hpp"

#include "json_text.hpp"

namespace inboxctl {

/// What a migration did, as one line.
std::string migration_line(const std::string& table,
                           const inbox::migration_result& result);

/// The line that reports a standard outbox table as current.
std::string outbox_table_line(const std::string& table);

/// The result of a migration for `--json`.
json migration_json(const std::string& table,
                    const inbox::migration_result& result);

} // namespace inboxctl
