#pragma once

#include <span>
#include <string>

#include "inbox/admin/job_steps.hpp"

#include "json_text.hpp"

namespace inboxctl {

/// A table of a job's steps and waits, and one for each step's children. Empty
/// if there are no steps.
/// @param is_cancelled whether the job was cancelled, which ended its waits.
std::string steps_text(std::span<const inbox::step_summary> steps,
                       bool is_cancelled);

/// The steps as an array. Each `result` is the stored text, as a string.
json steps_json(std::span<const inbox::step_summary> steps);

} // namespace inboxctl
