#pragma once

#include "inbox/statements/schema_source.hpp"

namespace inbox::postgres {

/// The standard table on Postgres.
class standard_schemas : public schema_source {
public:
  migration_lock lock_for_changes() const override;
  standard_schema schema_of(const inbox::dialect& speaks,
                            const table_name& table) const override;
  standard_schema outbox_schema_of(const inbox::dialect& speaks,
                                   const table_name& table) const override;
};

} // namespace inbox::postgres
