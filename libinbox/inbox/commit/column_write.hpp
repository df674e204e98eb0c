#pragma once

// Columns that a job can do without. A value that one refuses is left out.

#include "inbox/commit/job_writes.hpp"
#include "inbox/values/progress.hpp"

namespace inbox {

/// The most bytes of the database's error that stand for such a value.
inline constexpr std::size_t max_refusal_text = 200;

shared_write result_write(std::string result);
shared_write last_error_write(std::string error);
shared_write progress_write(const job_progress& progress);

} // namespace inbox
