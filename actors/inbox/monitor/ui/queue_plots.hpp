#pragma once

#include <deque>
#include <latch>
#include <list>
#include <map>
#include <mutex>
#include <vector>

#include "inbox/monitor/looks/look_loop.hpp"
#include "inbox/monitor/looks/queue_look.hpp"
#include "inbox/store/control_reader.hpp"

namespace inbox::actors {

/// Looks at queues again and again and keeps what it saw for an hour. So
/// whoever asks has the answer at once, and costs the database nothing.
class queue_plots {
public:
  using figures = std::function<std::vector<queue_snapshot>()>;

  /// @param services tell how many rows they have finished; may be empty.
  /// @param standard_table where it finds further queues; may be empty.
  queue_plots(const connection_source& source, std::vector<job_counter> queues,
              figures services, std::string standard_table);

  /// In the order of `tell`. Queues are only added, and live as long as this.
  std::vector<const subscription*> queues() const;
  /// Whether the database responded to the last query.
  bool is_connected() const;

  /// How all queues are, with the points of their plots that are newer than
  /// this, in milliseconds since 1970. Any thread.
  page_json tell(std::int64_t after) const;

  /// Reads how many jobs the services have finished. @pre `services` was set.
  void ask_services();

  /// Records a pause or its end at once, ahead of the next query.
  /// @param since empty if the queue is not paused.
  void set_paused(const std::string& queue, const std::string& since);

  /// Reads the report of a queue's actors now. Beside the slow counts of a
  /// large table, the periodic one is rare. Any thread.
  /// @param queue one of `queues`.
  [[nodiscard]] expected<page_json> read_actors(connection& database,
                                                const subscription& queue);

  /// Lends the connections that the counts use.
  const look_loop& connections() const noexcept { return loop_; }

private:
  struct seen_queue {
    job_counter counter;
    control_reader control; ///< only the loop uses it
    queue_look now{};
    std::deque<page_json> points{}; ///< the time alone where a gap begins
    std::string paused{};           ///< since when and by whom
    /// Why a statement failed last.
    std::map<count_scope, std::string> trouble{};
    page_json actors{}; ///< null unless it has durable actors
  };

  std::vector<look_loop::look> first_looks(std::vector<job_counter> queues);
  void add(job_counter counter, std::vector<look_loop::look>& looks);
  expected<void> find_new_queues(connection& database);
  expected<void> look(connection& on, seen_queue& queue, count_scope scope);
  [[nodiscard]] expected<void> note_actors(connection& database,
                                           seen_queue& queue);
  void note_pause(connection& on, seen_queue& queue);
  static void add_point(seen_queue& queue, time_point now);
  void lose_sight(const failure& why);
  static page_json tell(const seen_queue& queue, std::int64_t after);

  const shared_database where_;
  const std::string standard_table_;
  const figures services_;

  mutable std::mutex mutex_;    ///< guards what it saw
  std::deque<seen_queue> seen_; ///< only the loop adds to it
  std::string trouble_ = "the database has not responded yet";

  /// By distributed schema, until their loops start.
  std::map<std::string, std::vector<look_loop::look>> shard_looks_;
  std::latch is_constructed_{1}; ///< The loop may run before `loop_` is set.
  look_loop loop_;               ///< The loops use the members above.
  std::list<look_loop> shard_loops_;
};

} // namespace inbox::actors
