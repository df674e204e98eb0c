#pragma once

#include "inbox/statements/online_changes.hpp"

namespace inbox::sqlite {

/// Builds indexes under the file's write lock.
class online_changes : public inbox::online_changes {
public:
  expected<index_plan> plan(const index_request& request) const override;
  migration_lock lock_for_index(const inbox::dialect& speaks,
                                const table_name& table) const override;
};

} // namespace inbox::sqlite
