#pragma once

#include "inbox/statements/online_changes.hpp"

namespace inbox::postgres {

/// Builds indexes concurrently, one partition at a time.
class online_changes : public inbox::online_changes {
public:
  expected<index_plan> plan(const index_request& request) const override;
  migration_lock lock_for_index(const inbox::dialect& speaks,
                                const table_name& table) const override;
  std::string advice_after(const failure& why) const override;
  [[nodiscard]] expected<std::vector<sequence_lag>>
  find_sequence_lags(inbox::connection& link, const inbox::dialect& speaks,
                     const numbered_table& table) const override;
};

} // namespace inbox::postgres
