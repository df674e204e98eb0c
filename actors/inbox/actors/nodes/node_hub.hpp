#pragma once

#include <memory>
#include <mutex>

#include "inbox/actors/nodes/node_book.hpp"
#include "inbox/actors/workers/call_ends.hpp"
#include "inbox/actors/workers/workers.hpp"
#include "inbox/values/log.hpp"

namespace inbox::actors {

/// Where the rows of a process meet the worker nodes that have joined it. Any
/// thread.
class node_hub : public std::enable_shared_from_this<node_hub> {
public:
  explicit node_hub(log_sink log) : log_{std::move(log)} {}

  /// Workers of one queue: whatever nodes offer to take its rows.
  /// @param ends hears how their calls ended, and when nodes come or go.
  std::shared_ptr<worker_line> open_line(std::string queue,
                                         std::shared_ptr<call_ends> ends);

  std::vector<std::string> node_names(std::string_view queue) const {
    const std::lock_guard lock{mutex_};
    std::vector<std::string> names;
    for (const auto& [ticket, node] : book_.nodes())
      if (node.queues.contains(queue))
        names.push_back(node.name);
    return names;
  }

  // What the gate hears:
  void join(node_ticket ticket, node_book::node joined);
  void on_alive(node_ticket ticket, instant now);
  void on_answer(const call_answer& a);
  /// From its first batch on, the node is sent batches too.
  void on_batch(const answer_batch& batch);
  void retreat(node_ticket ticket);
  /// Its rows go back to their queues, and what it says later changes nothing.
  void lose(node_ticket ticket, const std::string& why);
  /// Says to each node that this process lives, and gives up those that have
  /// been silent since then.
  void look(instant silent_since);

private:
  class node_calls;
  class node_line;
  struct line {
    std::string queue;
    std::shared_ptr<call_ends> ends;
  };

  // For the lines:
  std::uint32_t slots(const std::string& queue, bool free) const;
  void run(line_number by, const std::vector<shared_delivery>& jobs);
  void stop(line_number by, delivery_number row, stop_reason why);
  /// Nobody waits for its answer any more.
  void leave_alone(line_number by, const delivery& row);
  void close(line_number by);

  std::optional<node_book::call> end_call(node_ticket ticket,
                                          const call_answer& answer);
  void check_offers();
  void warn_of_unserved(const node_book::node& node, order_batch notice);
  void set_offer(node_ticket ticket, const std::string& queue, bool is_open);
  void report_progress(const answer_batch& batch);
  void pass_on(node_ticket ticket, std::span<const call_answer> answers);
  void tell_lines(const node_book::node& changed, line_number except = 0);

  log_sink log_;
  mutable std::mutex mutex_;
  node_book book_;
  std::map<line_number, line> lines_;
  line_number last_ = 0;
  line_number last_at_check_ = 0;
  std::set<node_ticket> unchecked_; ///< nodes that `check_offers` has not seen
};

} // namespace inbox::actors
