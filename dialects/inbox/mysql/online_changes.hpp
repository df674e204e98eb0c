#pragma once

#include "inbox/statements/online_changes.hpp"

namespace inbox::mysql {

/// Builds indexes in place. Only the start and the end need the table's lock.
class online_changes : public inbox::online_changes {
public:
  expected<index_plan> plan(const index_request& request) const override;
  migration_lock lock_for_index(const inbox::dialect& speaks,
                                const table_name& table) const override;
  std::string set_up_for_user(const server_facts& server) const override;
};

} // namespace inbox::mysql
