#pragma once

#include <span>

#include "inbox/admin/results.hpp"

#include "json_text.hpp"
#include "reporter.hpp"

namespace inboxctl {

/// Prints the ids of the rows that a command could not change, with a line for
/// each cause.
void report_rejected(std::span<const inbox::rejected_row> rows,
                     const reporter& output);

/// Adds the member "rejected" to `result`, unless there are no such rows.
void add_rejected(std::span<const inbox::rejected_row> rows, json& result);

} // namespace inboxctl
