#pragma once

#include <deque>
#include <unordered_map>

#include "inbox/actors/workers/call_path.hpp"
#include "inbox/actors/workflow/workflow_calls.hpp"

namespace inbox::actors {

/// Threads that run many more workflows than there are threads. A workflow has
/// a thread from one checkpoint to the next, and none while that commits.
class workflow_workers : public thread_team,
                         public worker_line,
                         public std::enable_shared_from_this<workflow_workers> {
public:
  struct settings {
    shared_workflows workflows;
    shared_call_path path;
    std::uint32_t threads = 1;
    std::uint32_t most_running = 1; ///< at least `threads`
  };

  workflow_workers(settings options, std::shared_ptr<call_ends> ends)
    : thread_team{handler{}, options.threads},
      settings_{std::move(options)},
      ends_{std::move(ends)} {}

  std::uint32_t room(std::uint32_t line) const override;
  std::uint32_t idle() const override;
  void on_stall() override;
  std::optional<std::uint32_t> places() const override;
  void run(std::vector<shared_delivery> jobs) override;
  std::vector<delivery_number> take_back() override;
  bool gathers() const override;
  void drain() override;
  bool is_busy() const override;
  std::vector<shared_delivery> running_jobs() const override;
  void stop(delivery_number job, stop_reason why) override;
  void stop_all(stop_reason why) override;
  std::vector<shared_delivery> stop_older(instant begun,
                                          stop_reason why) override;
  std::vector<shared_delivery> abandon() override;
  void close() override;

private:
  struct attempt;
  using shared_attempt = std::shared_ptr<attempt>;

  void loop(worker_place& place) override;
  shared_attempt take(guard& lock);
  shared_attempt start_next(guard& lock);
  void load_line(guard& lock);
  void advance(const shared_attempt& current);
  void commit(const attempt& current, shared_write write);
  void on_committed(delivery_number job, expected<void> outcome);
  std::vector<shared_delivery>
  stop_if(const std::function<bool(const attempt&)>& is_chosen,
          stop_reason why);

  settings settings_;
  std::shared_ptr<call_ends> ends_;
  std::deque<shared_delivery> line_;
  std::unordered_map<delivery_number, shared_attempt> running_;
  std::deque<shared_attempt> resumable_; ///< go before `line_`
  std::vector<shared_attempt> abandoned_;
  /// Their jobs have gone back. A thread destroys them, which runs user code.
  std::deque<shared_attempt> returned_;
  instant last_turn_at_{};       ///< when a thread last took a workflow
  std::uint32_t busy_ = 0;       ///< threads in user code
  std::uint32_t committing_ = 0; ///< attempts that wait for a commit
  bool draining_ = false;
  /// What was read for the first jobs of the line; nothing if that has failed.
  std::map<delivery_number, std::optional<loaded_run>> loaded_;
  instant loaded_at_{};
  bool is_loading_ = false;
  instant::duration mean_turn_
    = 20ms; ///< from one pause of a workflow to the next
  bool runs_actors_ = false;
  mutable bool is_gathering_
    = false; ///< The supervisor will collect by a timer.
};

} // namespace inbox::actors
