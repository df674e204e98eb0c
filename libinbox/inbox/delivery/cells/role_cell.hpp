#pragma once

#include "inbox/delivery/delivery.hpp"

namespace inbox {

/// NULL if the table has no such column, or the claim has not read it.
[[nodiscard]] inline value_view role_cell(const delivery& job,
                                          column_role role) {
  const auto at = job.of().description.position(role);
  return at && *at < job.columns().size() ? job.columns().at(*at)
                                          : value_view{};
}

/// The cell's text; empty for NULL.
[[nodiscard]] inline std::string_view role_text(const delivery& job,
                                                column_role role) {
  return role_cell(job, role).as_octets().value_or("");
}

} // namespace inbox
