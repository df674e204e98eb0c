#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "inbox/actors/async_handler.hpp"
#include "inbox/actors/node_access.hpp"
#include "inbox/delivery/handler_input.hpp"
#include "inbox/delivery/tracer.hpp"
#include "inbox/values/log.hpp"
#include "inbox/values/time.hpp"

namespace inbox {

template <class Job>
class job_queue; // "inbox/job_queue.hpp"

#pragma push_macro("slots") // a macro in Qt
#undef slots

/// How a worker node works. Plain data.
struct worker_node_settings {
  /// Addresses of services that have a `node_port`, as "host:port".
  std::vector<std::string> services{};
  /// Rows at once, over all queues and services.
  std::uint32_t slots = 1;
  /// For the logs of the services; the host's name and the process' number by
  /// default.
  std::string name{};
  /// What the services want to know or see.
  node_access access{};
  /// A service that has been silent for so long is left, and sought again: its
  /// rows have gone to others by then.
  duration lost_after = 5s;
  /// How long a stopping node waits for its handlers.
  duration drain_timeout = 30s;
  /// Where handlers publish; without it they cannot.
  std::optional<publisher> publishes{};
  /// Without one, warnings and errors go to stderr.
  log_sink log{};
  /// Begins a span for each row, as `service_settings::trace` does.
  tracer trace{};

  /// Sets `slots` in a Qt program, where that word is a macro.
  void set_slots(std::uint32_t count) noexcept { slots = count; }
};

#pragma pop_macro("slots")

/// A process that works on the rows of other processes' queues, and needs no
/// database:
///
///   inbox::worker_node node{{.services = {"queues.lan:4711"}, .slots = 8}};
///   node.serve("orders", fulfil);
///   node.run();
///
/// Its functions are those of `service::serve`, except that they write by no
/// session of a database: no `transaction<Db>`, no `client<Db>`, no batches.
/// A service that cannot be reached is tried again. `drain` may be called from
/// any thread, the rest from one.
class worker_node {
public:
  /// Nothing is sought before `start`.
  explicit worker_node(worker_node_settings settings);
  /// Leaves nothing behind that runs.
  worker_node(worker_node&&) noexcept;
  /// Stops what this one did.
  worker_node& operator=(worker_node&&) noexcept;
  /// Stops, as `stop` does.
  ~worker_node();

  /// Takes rows of that queue. Refusals are kept for `start`.
  worker_node& serve(std::string queue, handler with);
  /// Takes jobs for a function, an actor or a `supervised` actor, as
  /// `service::serve` does. An actor needs no thread for each job, and its
  /// system outlives the node.
  template <class F>
  worker_node& serve(std::string queue, F with) {
    if constexpr (detail::runs_elsewhere<F>)
      return serve_actor(std::move(queue), with);
    else
      return serve(std::move(queue), handler{adapt(std::move(with))});
  }

  /// Takes jobs of a queue of the standard table, and checks the handler's job
  /// type at compile time.
  template <class Job, class F>
  worker_node& serve(const job_queue<Job>& queue, F target) {
    auto name = name_of(queue.to_subscription());
    if constexpr (detail::runs_elsewhere<F>) {
      return serve(std::move(name), detail::for_job<Job>(target));
    } else {
      using input = typename detail::input_type<F>::type;
      static_assert(std::is_same_v<input, Job> || std::is_void_v<input>,
                    "inbox: the handler of a job_queue<Job> takes a Job");
      return serve(std::move(name), std::move(target));
    }
  }

  /// Takes jobs of that queue for a handler that needs no thread for each. Its
  /// jobs count towards `slots`, like those of any other queue.
  worker_node& serve_async(std::string queue,
                           std::shared_ptr<async_handler> with);

  /// Begins to look for the services.
  /// @returns `errc::invalid_setting` or `errc::declaration`.
  expected<void> start();

  /// `start`, then works until `drain` is called, or SIGINT or SIGTERM come.
  expected<void> run();

  /// Takes no more rows and lets handlers finish; returns at once.
  void drain();

  /// Drains, and waits for the handlers up to the drain time-out. Idempotent.
  void stop();

private:
  worker_node& serve_actor(std::string queue, const actor_handler& target);
  worker_node& serve_actor(std::string queue, const caf::actor& target);
  /// Keeps the error of an invalid queue for `start`.
  std::string name_of(const expected<subscription>& queue);

  class body;
  std::unique_ptr<body> body_;
};

} // namespace inbox
