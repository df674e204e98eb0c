#pragma once

#include "inbox/admin/migration_result.hpp"
#include "inbox/statements/schema_source.hpp"

namespace inbox {

/// What an error about a missing standard table tells the user to do.
inline constexpr auto create_standard_advice
  = "create the standard table with inboxctl init URL, inboxctl migrate or "
    "inbox::migrate";

/// Runs `change` while no other process creates or migrates tables.
/// @returns `errc::busy` if one does.
expected<void>
with_migration_lock(connection& link, const migration_lock& lock,
                    const std::function<expected<void>()>& change);

/// Runs the migrations that the table lacks.
/// @returns `errc::schema`, and changes nothing, if the table has no version or
///          a newer one than `schema` has.
expected<migration_result> apply_migrations(connection& link,
                                            const migration_lock& lock,
                                            const standard_schema& schema);

/// Refuses a standard table that is missing or has another version than this
/// library. A table without a version is left to the check of its columns.
/// Of any other table, checks only that it has the workflow tables it needs.
expected<void> check_standard_version(connection& link, const database& source,
                                      const table& description);

/// The SQL that creates a queue's tables. For the standard table it is what
/// `apply_migrations` runs.
expected<std::string> table_ddl(const database& source,
                                const subscription& queue);

} // namespace inbox
