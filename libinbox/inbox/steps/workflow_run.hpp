#pragma once

#include "inbox/delivery/delivery.hpp"
#include "inbox/workflow/replay.hpp"
#include "inbox/workflow/step_store.hpp"
#include "inbox/workflow/step_write.hpp"
#include "inbox/workflow/workflow_handler.hpp"

namespace inbox {

namespace detail {
class operation;
} // namespace detail

/// What the workflows of one queue share. Any thread.
struct workflow_environment {
  using work = std::function<expected<void>(connection&)>;

  workflow_handler function;
  shared_database database{};
  clock_source clock{};
  /// Lends a connection to the calling thread, for reads and for transactional
  /// steps. The work does not throw.
  std::function<expected<void>(const work&)> with_connection{};
  /// Wakes the queues that a transactional step has added jobs to.
  std::function<void(const added_rows&)> on_added{};
  bool announces = false; ///< those jobs, to other services
};

/// One attempt at a workflow. It runs the coroutine from one checkpoint to the
/// next, and leaves it to its caller how a checkpoint commits. One thread at a
/// time.
class workflow_run {
public:
  /// Where `advance` has stopped.
  struct pause {
    /// With an answer, it commits with the settlement, and may be null. Without
    /// one, it must commit under the lease before `on_committed`.
    std::shared_ptr<const step_write> write{};
    std::optional<handled> answer{}; ///< the attempt is over
  };

  /// The arguments outlive this.
  /// @param is_repeated an earlier run of this delivery may have stored a run
  ///        id, which the claimed row does not show.
  workflow_run(const workflow_environment& environment, const context& job,
               bool is_repeated = false);
  ~workflow_run();
  workflow_run(const workflow_run&) = delete;
  workflow_run& operator=(const workflow_run&) = delete;

  /// Runs the user's code. Does not throw.
  pause advance();
  /// Keeps the outcome of the last write for the next `advance`.
  void on_committed(expected<void> outcome) { committed_ = std::move(outcome); }
  /// The run id that this attempt has given its job; empty if it gave none.
  std::string_view started_run() const noexcept;

private:
  friend class steps;
  friend class detail::operation;
  /// Nothing where the coroutine goes on at once.
  using turn = std::optional<pause>;

  turn begin();
  turn after_commit();
  turn carry_out();
  turn use(step_record record);
  turn end_wait(step_record record);
  turn run_step(step_record record);
  turn run_in_transaction(step_record record);
  turn start_children(step_record record);
  turn collect_children(step_record record);
  expected<void> call_step(step_record& record, lent_client* writes_by);
  expected<void> call_lent(step_record& record, lent_client& lent);
  expected<void> write_in(connection& database, step_record& record);
  expected<void> decode(const step_record& record) const;
  expected<void> load(std::vector<step_record>& into) const;
  expected<void> start_run();
  std::string idempotency_key();

  std::shared_ptr<step_write> next_write();
  pause commit(std::shared_ptr<step_write> write);
  pause park(step_record record, bool is_new);
  pause end(handled answer);
  pause fail(failure why) { return end(tl::make_unexpected(std::move(why))); }
  failure of_database(const failure& why) const;
  step_store store(connection& database) const;

  const workflow_environment& environment_;
  const context& job_;
  std::unique_ptr<steps> steps_;
  std::unique_ptr<detail::workflow_call> call_;
  std::coroutine_handle<> suspended_;
  detail::operation* awaited_ = nullptr; ///< lives in the coroutine
  bool is_in_step_ = false;
  replay replay_;
  std::string run_id_; ///< empty until the job is known to have one
  bool had_run_id_ = false;
  bool is_repeated_;
  std::vector<step_record> changed_; ///< go with the next write
  std::shared_ptr<const step_write> committing_;
  expected<void> committed_;
};

} // namespace inbox
