#pragma once

#include <string>

namespace inbox::mysql {

/// The indexes that a claim uses. An empty name lets the server choose.
struct claim_indexes {
  std::string claim{};
  std::string key{};
  /// Finds a job by its id. Without it, a claim locks every row that it passes.
  std::string id{};
};

/// Names the settings under which a claim must do without `claim_indexes::id`.
/// Its join would read the whole backlog, be refused as too large, or conflict
/// with other claims. They stay as they are, because handlers may rely on them.
inline constexpr auto find_settings_against_join
  = "SHOW VARIABLES WHERE (Variable_name = 'optimizer_switch' AND "
    "@@optimizer_switch LIKE '%derived_merge=off%') OR "
    "(Variable_name = 'sql_big_selects' AND Value = 'OFF') OR "
    "(Variable_name = 'innodb_snapshot_isolation' AND Value = 'ON')";

} // namespace inbox::mysql
