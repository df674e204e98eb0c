#pragma once

#include "inbox/actors/caf.hpp"
#include "inbox/admin.hpp"

namespace inbox {

/// Asks for a job's result. Answered by `result_reply`, once the job has ended
/// or the time-out has passed.
struct await_result {
  using local = void;
  /// The job's queue, as `job_queue::to_subscription` returns it.
  expected<subscription> queue = refuse(errc::unknown_queue, "no queue is set");
  value id{};         ///< the job's
  duration timeout{}; ///< zero returns the job's present state at once
};

/// The answer to `await_result`.
struct result_reply {
  using local = void;
  expected<job_result> job; ///< as `admin::wait_for_result` returns it
};

/// Waits for the results of any number of jobs, whichever process runs them.
using result_reader
  = actors::interface<caf::result<result_reply>(await_result)>;

/// Spawns a reader in the host's actor system. It has one thread and one
/// connection, and ends when the last handle to it is dropped.
result_reader spawn_result_reader(caf::actor_system& host, pool database);

} // namespace inbox
