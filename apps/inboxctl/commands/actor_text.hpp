#pragma once

// Durable actors as the commands print them.

#include "commands/counting.hpp"

namespace inboxctl {

json actor_json(const inbox::actor_summary& actor);
json actor_json(const inbox::actor_details& actor);
json actor_report_json(const inbox::actor_report& report);

/// Its status, state and timers.
std::string actor_text(const inbox::actor_details& actor);
/// Tables of the queues that have actors and of their busiest keys, each after
/// an empty line, and the messages that hang.
std::string actor_reports_text(const std::vector<counted>& queues);

} // namespace inboxctl
