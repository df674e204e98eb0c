#pragma once

#include "inbox/actors/service/job_writer.hpp"
#include "inbox/actors/service/write_budget.hpp"
#include "inbox/workflow/job_signal.hpp"

namespace inbox::actors {

struct write_request;

/// Runs the writer actor, which commits together what arrives during a round
/// trip; `write_backlog` has the rules. Thread-safe, and no call blocks. Once
/// it is closed, it may outlive the actor system.
///
/// Each callback is called exactly once, on any thread, and within the call if
/// the request is refused. It must neither block nor throw.
class batch_writer {
public:
  using shared_queue = std::shared_ptr<const subscription>;
  using ids_callback = std::function<void(expected<std::vector<row_id>>)>;
  using signal_callback = std::function<void(expected<signal_result>)>;

  /// @param jobs supplies the pool, and announces new jobs.
  /// @param on_death may be empty.
  batch_writer(caf::actor_system& system,
               std::shared_ptr<const job_writer> jobs,
               const failure_sink& on_death, write_budget budget = {});
  ~batch_writer() { close(); }
  batch_writer(const batch_writer&) = delete;
  batch_writer& operator=(const batch_writer&) = delete;

  /// Adds all rows or none.
  void add(shared_queue queue, std::vector<new_row> rows,
           ids_callback done) const;

  /// Stores a signal or a message for a workflow.
  void signal(shared_queue queue, job_signal signal,
              signal_callback done) const;

  /// Refuses waiting and later requests with `errc::closed`. A write in
  /// progress reports its own result, at the latest when the pool closes.
  void close() const;

private:
  class core;
  void submit(write_request request) const;

  std::shared_ptr<const job_writer> jobs_;
  /// One for each pool, so that no transaction waits for two nodes.
  std::map<const connection_pool*, std::shared_ptr<core>> cores_;
};

} // namespace inbox::actors
