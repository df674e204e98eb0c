#pragma once

#include <atomic>
#include <map>

#include "inbox/actors/writer/job_writer.hpp"
#include "inbox/actors/writer/write_budget.hpp"
#include "inbox/actors/writer/writer_actor.hpp"
#include "inbox/workflow/job_signal.hpp"

namespace inbox::actors {

/// Adds jobs and sends signals, for actors and for blocking calls. It runs a
/// `writer_actor` for each pool, so that no transaction waits for two nodes.
/// Thread-safe. Once it is closed, it may outlive the actor system.
///
/// Each callback is called exactly once, on any thread. It must neither block
/// nor throw.
class batch_writer {
public:
  using shared_queue = std::shared_ptr<const subscription>;
  using ids_callback = std::function<void(expected<std::vector<row_id>>)>;
  using signal_callback = std::function<void(expected<signal_result>)>;

  /// @param jobs supplies the pools, and announces new jobs.
  explicit batch_writer(std::shared_ptr<const job_writer> jobs);
  /// Also opens it.
  batch_writer(caf::actor_system& system,
               std::shared_ptr<const job_writer> jobs,
               const failure_sink& on_death, write_budget budget = {});
  ~batch_writer();
  batch_writer(const batch_writer&) = delete;
  batch_writer& operator=(const batch_writer&) = delete;

  /// Starts the actors. Call it once, when the pools are known.
  /// @param on_death may be empty.
  void open(caf::actor_system& system, const failure_sink& on_death,
            write_budget budget);

  [[nodiscard]] const job_writer& jobs() const noexcept { return *jobs_; }

  /// Adds all rows or none.
  /// @param timeout the caller's, if it has one. `done` is called by then, but
  ///        a write gets at least two seconds.
  void add(shared_queue queue, std::vector<new_row> rows, ids_callback done,
           std::optional<duration> timeout = {}) const;

  /// Stores a signal or a message for a workflow.
  void signal(shared_queue queue, job_signal signal, signal_callback done,
              std::optional<duration> timeout = {}) const;

  /// Like `add`, and waits.
  /// @param target describes the rows; it has the name of the queue's table.
  [[nodiscard]] expected<std::vector<row_id>>
  add_and_wait(const subscription& queue, const table& target,
               const new_rows& rows) const;

  /// Like `signal`, and waits.
  [[nodiscard]] expected<signal_result>
  signal_and_wait(const subscription& queue, const job_signal& signal,
                  std::optional<duration> timeout = {}) const;

  /// Refuses waiting and later requests with `errc::closed`. A write in
  /// progress reports its own result, at the latest when the pool closes.
  void close() const;

private:
  void submit(write_request request) const;
  expected<std::vector<row_id>> write_and_wait(const subscription& queue,
                                               write_request request) const;

  std::shared_ptr<const job_writer> jobs_;
  std::map<const connection_pool*, std::shared_ptr<writer_handle>> handles_;
  std::atomic<bool> is_open_{false}; ///< `handles_` does not change afterwards
};

} // namespace inbox::actors
