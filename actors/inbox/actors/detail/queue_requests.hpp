#pragma once

#include "inbox/actors/queue_messages.hpp"
#include "inbox/workflow/job_signal.hpp"

namespace inbox {

struct queue_actor_settings;

namespace detail {

/// The part of a `queue_actor` that does not depend on its types. Each call
/// takes over the request that the actor is handling.
class queue_requests {
public:
  using job_rows = expected<std::vector<new_row>>;
  /// What an enqueue returns: an id, an `enqueued_job`, or a vector of them.
  enum class reply_kind : std::uint8_t { id, job, jobs };

  virtual ~queue_requests() = default;

  virtual caf::response_promise put(job_rows rows, reply_kind kind) = 0;
  virtual caf::response_promise get(std::int64_t id, caf::timespan timeout) = 0;
  virtual caf::response_promise put_and_get(job_rows rows,
                                            caf::timespan timeout)
    = 0;
  /// Responds with a `signal_reply`.
  virtual caf::response_promise signal(job_signal sent) = 0;
};

/// @pre there is an id, unless the kind is `jobs`.
caf::message enqueue_reply(queue_requests::reply_kind kind,
                           const std::vector<row_id>& ids);

/// The part of a `queue_actor` that depends on its types.
struct queue_types {
  std::function<caf::message_handler(std::shared_ptr<queue_requests>)> handlers;
  expected<caf::message> (*decode)(const job_result&);
};

caf::actor spawn_queue_actor(caf::actor_system& host, const pool& database,
                             expected<subscription> queue,
                             const queue_actor_settings& settings,
                             const queue_types& types);

/// Converts jobs and results as `job_queue` does.
struct queue_access {
  template <class Job, class Jobs>
  static queue_requests::job_rows encode(const job_queue<Job>& queue,
                                         const Jobs& jobs,
                                         const job_options& options) {
    std::vector<new_row> rows;
    rows.reserve(jobs.size());
    for (const auto& job : jobs) {
      auto row = queue.to_row(job, options);
      if (!row)
        return std::unexpected(std::move(row).error());
      rows.push_back(std::move(*row));
    }
    number_request_keys(rows);
    return rows;
  }

  template <class Job, class Result>
  static expected<caf::message> decode(const job_result& job) {
    return job_queue<Job>::template from_result<Result>(job).transform(
      [](Result result) { return caf::make_message(std::move(result)); });
  }
};

/// One handler for each signature of `queue_actor`.
template <class Job>
caf::message_handler queue_handlers(const job_queue<Job>& queue,
                                    std::shared_ptr<queue_requests> core) {
  using caf::get_atom, caf::put_atom, caf::timespan;
  using kind = queue_requests::reply_kind;
  using many = std::vector<Job>;
  const auto all = [shared = std::make_shared<job_queue<Job>>(queue)](
                     const auto& jobs, const job_options& options) {
    return queue_access::encode(*shared, jobs, options);
  };
  const auto one = [all](const Job& job, const job_options& options) {
    return all(std::span{&job, 1}, options);
  };
  return {
    [=](put_atom, const Job& job) { return core->put(one(job, {}), kind::id); },
    [=](put_atom, const Job& job, const job_options& options) {
      return core->put(one(job, options), kind::job);
    },
    [=](put_atom, const many& jobs) {
      return core->put(all(jobs, {}), kind::jobs);
    },
    [=](put_atom, const many& jobs, const job_options& options) {
      return core->put(all(jobs, options), kind::jobs);
    },
    [=](get_atom, std::int64_t id, timespan timeout) {
      return core->get(id, timeout);
    },
    [=](put_atom, get_atom, const Job& job, timespan timeout) {
      return core->put_and_get(one(job, {}), timeout);
    },
    [=](put_atom, get_atom, const Job& job, const job_options& options,
        timespan timeout) {
      return core->put_and_get(one(job, options), timeout);
    },
  };
}

} // namespace detail
} // namespace inbox
