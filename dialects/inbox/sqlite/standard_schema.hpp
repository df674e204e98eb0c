#pragma once

#include "inbox/sqlite/location.hpp"
#include "inbox/statements/schema_source.hpp"

namespace inbox::sqlite {

/// The standard table on SQLite.
class standard_schemas : public schema_source {
public:
  migration_lock lock_for_changes() const override;
  standard_schema schema_of(const inbox::dialect& speaks,
                            const table_name& table) const override;
  standard_schema outbox_schema_of(const inbox::dialect& speaks,
                                   const table_name& table) const override;
};

/// Creates an empty database file unless the path exists.
expected<void> create_missing_file(const location& where);

} // namespace inbox::sqlite
