#pragma once

#include <list>
#include <map>
#include <mutex>
#include <optional>
#include <string>

#include "inbox/actors/service/service_table.hpp"
#include "inbox/admin/record_counts.hpp"
#include "inbox/admin/snapshot_holder.hpp"
#include "inbox/monitor/looks/look_loop.hpp"
#include "inbox/monitor/looks/queue_look.hpp"

namespace inbox::actors {

/// Counts what a service's tables hold, again and again, by a session with each
/// database. So whoever asks has the answer at once. Any thread.
class table_figures {
public:
  /// Leaves out what is no table, as the queues of a broker.
  /// @param after how long nothing is counted.
  table_figures(const std::vector<service_table>& tables, duration after);

  /// For Prometheus. What could not be counted last is left out, and a comment
  /// says why.
  std::string to_metrics() const;

private:
  struct seen_queue {
    const database* in;
    job_counter counter;
    queue_look now{};
    /// By query; without one, why there is no connection.
    std::map<std::optional<count_scope>, std::string> trouble{};
  };
  struct seen_records {
    shared_database in;
    subscription of;
    std::optional<record_counts> now{};
    std::string trouble{};
  };

  void add_queue(const service_table& table, std::vector<look_loop::look>& to);
  void add_records(const service_table& table,
                   std::vector<look_loop::look>& to);
  void add_vacuum(const service_table& table, std::vector<look_loop::look>& to);
  void forget(const database* in, const std::string& shard, const failure& why);
  expected<void> look(connection& on, seen_queue& at, count_scope scope);
  expected<void> count(connection& on, seen_records& at);

  mutable std::mutex mutex_; ///< guards what was seen
  std::list<seen_queue> queues_;
  std::list<seen_records> outboxes_;
  /// For each database that could be asked.
  std::map<const database*, std::optional<snapshot_holder>> holders_;
  std::list<look_loop> loops_; ///< Last: they use the others.
};

} // namespace inbox::actors
