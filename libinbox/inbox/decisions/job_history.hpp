#pragma once

// What a job's row records about its earlier attempts.

#include "inbox/delivery/delivery.hpp"

namespace inbox {

/// The error of a job that is discarded because of its replacement.
inline constexpr std::string_view replaced_reason
  = "replaced by a newer job with its unique key";

/// Marks a replaced job in a table that has headers, but no history.
inline constexpr std::string_view replaced_header = "inbox-replaced";

/// NULL if the table has no such column, or the claim has not read it.
value_view role_cell(const delivery& job, column_role role);

/// The cell's text; empty for NULL.
std::string_view role_text(const delivery& job, column_role role);

/// Whether a replacement has taken the job's key, by the texts of its columns.
bool is_replaced(std::string_view history, std::string_view headers);

/// How the attempt before this one has ended.
enum class previous_attempt : std::uint8_t {
  settled, ///< with an outcome, or there was none
  lost,    ///< with its process or its lease
  unknown, ///< The table has no history, and the job has no error.
};

/// A claim counts an attempt, and a failure adds a line with its number to the
/// history. So an attempt without a line was lost.
previous_attempt previous_attempt_of(const delivery& job);

/// Makes the settlement add a history line for each attempt that was lost.
void record_lost_attempts(settlement& end, const delivery& job);

} // namespace inbox
