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

/// Returns a row unless the server would compute a claim's subquery for the
/// whole backlog. Claims must then do without `claim_indexes::id`.
inline constexpr auto find_derived_merge
  = "SELECT 'on' FROM DUAL WHERE @@optimizer_switch LIKE '%derived_merge=on%'";

} // namespace inbox::mysql
