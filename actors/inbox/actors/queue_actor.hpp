#pragma once

#include "inbox/actors/caf_error.hpp"
#include "inbox/actors/detail/queue_requests.hpp"
#include "inbox/actors/message.hpp"

namespace inbox {

/// A queue as a typed actor. It needs no service, and can be published for
/// nodes without database access.
///
/// - `put` adds one job, or all jobs of a vector or none. It replies after the
///   commit.
/// - `get` waits for a job's result, for at most the `caf::timespan`.
/// - `put, get` does both; its wait begins at the commit.
///
/// Errors are `caf::error`; `to_failure` returns their code and text. A wait
/// has the errors of `job_queue::wait`. After `errc::overloaded` nothing was
/// written. After `errc::outcome_unknown` or a timeout the job may exist.
///
/// CAF must know `Job`, `std::vector<Job>` and `Result`.
template <class Job, class Result = std::string>
using queue_actor = actors::interface<
  caf::result<std::int64_t>(caf::put_atom, Job),
  caf::result<enqueued_job>(caf::put_atom, Job, job_options),
  caf::result<std::vector<enqueued_job>>(caf::put_atom, std::vector<Job>),
  caf::result<std::vector<enqueued_job>>(caf::put_atom, std::vector<Job>,
                                         job_options),
  caf::result<Result>(caf::get_atom, std::int64_t, caf::timespan),
  caf::result<Result>(caf::put_atom, caf::get_atom, Job, caf::timespan),
  caf::result<Result>(caf::put_atom, caf::get_atom, Job, job_options,
                      caf::timespan)>;

/// The bounds of one `queue_actor`.
struct queue_actor_settings {
  /// Open requests for results. Further ones get `errc::overloaded`.
  std::size_t max_waits = 100'000;
  /// A longer timeout in a request is shortened to this.
  duration max_timeout = 1h;
};

/// Spawns a queue's actor in the host's system, and does not connect yet. An
/// invalid URL or queue name is reported to each request.
///
/// The actors on copies of one `pool` share their commits, and up to four
/// connections. An actor ends on an exit message, with the host's system, or
/// when it has no handle and no open request. Open waits then get
/// `errc::closed`, and open writes `errc::outcome_unknown`.
template <class Result = std::string, class Job>
queue_actor<Job, Result>
spawn_queue(caf::actor_system& host, const pool& database,
            const job_queue<Job>& queue,
            const queue_actor_settings& settings = {}) {
  const auto handlers = [&queue](std::shared_ptr<detail::queue_requests> core) {
    return detail::queue_handlers(queue, std::move(core));
  };
  return caf::actor_cast<queue_actor<Job, Result>>(detail::spawn_queue_actor(
    host, database, queue.to_subscription(), settings,
    {.handlers = handlers,
     .decode = &detail::queue_access::decode<Job, Result>}));
}

} // namespace inbox
