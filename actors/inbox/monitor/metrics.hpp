#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "inbox/actors/service.hpp"
#include "inbox/admin/actors.hpp"
#include "inbox/admin/snapshot_holder.hpp"
#include "inbox/admin/wait_report.hpp"

namespace inbox {

/// Writes figures in the text form that Prometheus reads.
class metrics_text {
public:
  /// How a figure moves.
  enum class kind : std::uint8_t { counter, gauge, histogram };

  /// Begins a figure, whose samples follow.
  void begin(std::string name, std::string_view help, kind is);
  /// The same for a figure of queues, under the name that it has everywhere.
  void begin(const queue_figure& figure);

  /// @param labels as `label` writes them, separated by commas.
  void add(const std::string& labels, double value);
  /// The same for spans of time, in seconds.
  void add(const std::string& labels, const time_histogram& seen);

  /// name="value", with what the form escapes.
  static std::string label(std::string_view name, std::string_view value);

  /// All that was written.
  std::string take() && { return std::move(text_); }

private:
  void line(std::string_view suffix, const std::string& labels, double value);

  std::string name_;
  std::string text_;
};

/// What a service has done and holds, in that form.
std::string to_metrics(const service_snapshot& of);

/// How many rows of a queue there are.
struct queue_rows {
  std::string queue; ///< its name
  /// "ready", "delayed", "in-work", "processed" and "dead", in this order, as
  /// far as the table tells. "idle" follows if the queue has idle actors.
  std::vector<std::pair<std::string_view, std::uint64_t>> by_state;
  /// How long the oldest row has waited that is due; nothing where none is.
  std::optional<double> oldest_ready_seconds;
  /// Messages that wait for an operator; nothing if there can be none.
  std::optional<mail_counts> mail{};
  /// Why ready jobs wait; nothing if that could not be read.
  std::optional<wait_report> wait{};
  /// Nothing unless the queue has durable actors.
  std::optional<actor_report> actors{};
};

/// What an outbox keeps of one name.
struct outbox_records {
  std::string outbox;        ///< the name
  std::uint64_t waiting = 0; ///< that nobody has processed
  /// The age of the oldest of them.
  std::optional<double> oldest_seconds;
};

/// What tables hold, in that form.
std::string to_metrics(const std::vector<queue_rows>& queues,
                       const std::vector<outbox_records>& outboxes);

/// How far vacuum is held back, and by what; zero without a holder.
std::string vacuum_metrics(const std::optional<snapshot_holder>& holder);

} // namespace inbox
