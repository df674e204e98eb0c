#pragma once

#include <deque>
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

  /// @param queues outlive this.
  /// @param services tell how many rows they have finished; may be empty.
  queue_plots(const connection_source& source,
              const std::vector<job_counter>& queues, figures services);

  /// How all queues are, with the points of their plots that are newer than
  /// this, in milliseconds since 1970. Any thread.
  page_json tell(std::int64_t after) const;

  /// Reads how many jobs the services have finished. @pre `services` was set.
  void ask_services();

  /// Records a pause or its end at once, ahead of the next query.
  /// @param since empty if the queue is not paused.
  void set_paused(const std::string& queue, const std::string& since);

  /// Lends the connections that the counts use.
  const look_loop& connections() const noexcept { return loop_; }

private:
  struct seen_queue {
    queue_look now;
    std::deque<page_json> points; ///< the time alone where a gap begins
    std::string paused;           ///< since when and by whom
    /// Why a statement failed last.
    std::map<count_scope, std::string> trouble;
  };

  std::vector<look_loop::look> looks();
  expected<void> look(connection& on, std::size_t queue, count_scope scope);
  void note_pause(connection& on, std::size_t queue);
  void count_finished();
  void lose_sight(const failure& why);
  page_json tell(std::size_t queue, std::int64_t after) const;

  const shared_database where_;
  const std::vector<job_counter>& queues_;
  const figures services_;

  mutable std::mutex mutex_; ///< guards what it saw
  std::vector<seen_queue> seen_{queues_.size()};
  std::string trouble_ = "the database has not responded yet";

  std::vector<control_reader>
    controls_;     ///< beside each queue; the loop's alone
  look_loop loop_; ///< Last: it uses the others.
};

} // namespace inbox::actors
