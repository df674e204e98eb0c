#pragma once

#include <string>
#include <vector>

#include "json_text.hpp"
#include "workspace.hpp"

namespace inboxctl {

/// What a queue holds, by name.
struct counted {
  std::string queue;
  inbox::queue_stats counts;
  bool is_paused = false;
  inbox::key_report top_keys{};
  std::optional<inbox::actor_report> actors{};
};

/// What an outbox holds.
struct counted_records {
  std::string name;
  inbox::record_counts counts;
};

struct all_counted {
  std::vector<counted> queues;
  std::vector<counted_records> outboxes;
  std::vector<inbox::failure> failures; ///< of those that are missing above

  /// Tells of them. @returns how a command ends that has shown the rest.
  exit_code complain(const reporter& tell) const;
};

/// Counts rows and records by the database, through one connection. What cannot
/// be counted keeps nobody from seeing the others.
inbox::expected<all_counted> count_all(const workspace& work);

// As `stats` tells of them.

/// To the millisecond; below that the two clocks differ.
json seconds_json(const std::optional<double>& seconds);
std::string age_of(std::optional<double> seconds);

/// An object for each queue.
json queues_json(const std::vector<counted>& all);
/// Cells of a table, a line for each queue behind the headings.
std::vector<std::vector<std::string>>
queue_lines(const std::vector<counted>& all);

} // namespace inboxctl
