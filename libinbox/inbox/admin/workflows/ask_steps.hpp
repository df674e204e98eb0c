#pragma once

#include <span>

#include "inbox/admin/job_steps.hpp"

namespace inbox {

/// Sets `ask` and `is_reply`. `steps::ask` stores two records: a step whose
/// value is the name of a signal, and that signal, which carries the reply.
void join_asks(std::span<step_summary> steps);

/// The "QUEUE/KEY" in the name of a reply's signal; empty for another name.
[[nodiscard]] std::string_view asked_actor(std::string_view signal);

} // namespace inbox
