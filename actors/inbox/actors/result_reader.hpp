#pragma once

#include "inbox/actors/local_request.hpp"
#include "inbox/admin.hpp"

namespace inbox {

/// Asks for a job's result. Answered by `result_reply`, once the job has ended
/// or the time-out has passed.
struct await_result {
  using local = void;
  /// The job's queue, as `job_queue::to_subscription` returns it.
  expected<subscription> queue = refuse(errc::unknown_queue, "no queue is set");
  value id{};             ///< the job's
  duration timeout{};     ///< zero returns the job's present state at once
  bool is_remote = false; ///< Set on arrival from another node, and refused.
};

/// The answer to `await_result`.
struct result_reply {
  using local = void;
  expected<job_result> job; ///< as `admin::wait_for_result` returns it
};

/// Waits for the results of any number of jobs, whichever process runs them.
using result_reader
  = actors::interface<caf::result<result_reply>(await_result)>;

/// Spawns a reader in the host's actor system. It ends when the last handle to
/// it is dropped. The readers and queue actors on copies of one `pool` share
/// one connection for results, and one statement for the waits of each queue.
result_reader spawn_result_reader(caf::actor_system& host, pool database);

} // namespace inbox
