#pragma once

#include <optional>
#include <span>

#include "inbox/admin/doctor/diagnosis.hpp"

namespace inbox::sql {

// What the examinations of all databases share. The checks that only judge what
// was seen need no database.

/// The queue to examine, and the open session to ask.
struct check_context {
  connection& on;
  const dialect& speaks;
  const subscription& of;
};

/// How a database carries out a claim. It should walk an index that is in the
/// claim order, and sort nothing.
struct plan {
  bool sorts = false;
  std::string index; ///< The index that it walks; empty without one.
};
finding check_plan(const plan& seen);

/// Judges a setting of the server.
/// @param fine the values that need no advice; the first of them is advised.
finding check_setting(std::string check, std::string_view seen,
                      std::span<const std::string_view> fine,
                      const std::string& why);

/// Values for a statement that is only explained.
std::vector<value> sample_values(const statement& claim,
                                 const subscription& of);

/// The first value of a query's first row as text; nothing without a row.
expected<std::optional<std::string>> ask(connection& on,
                                         const std::string& query);

} // namespace inbox::sql
