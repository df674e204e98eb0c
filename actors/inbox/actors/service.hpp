#pragma once

#include <functional>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "inbox/actors/remote_workers.hpp"
#include "inbox/actors/service_settings.hpp"
#include "inbox/actors/service_snapshot.hpp"
#include "inbox/asyncapi.hpp"
#include "inbox/checks/redrive.hpp"
#include "inbox/delivery/handler_input.hpp"
#include "inbox/delivery/layer.hpp"
#include "inbox/describe/new_rows.hpp"
#include "inbox/schedule/schedule.hpp"
#include "inbox/statements/pool.hpp"
#include "inbox/transport/ingest_settings.hpp"
#include "inbox/transport/source.hpp"
#include "inbox/workflow/job_signal.hpp"
#include "inbox/workflow/workflow_handler.hpp"

namespace inbox {

class outbox;  // "inbox/actors/outbox.hpp"
class monitor; // "inbox/monitor/monitor.hpp"
class ui;      // "inbox/monitor/ui.hpp"
// "inbox/job_queue.hpp"
template <class Job>
class job_queue;
template <class Target>
struct job_target;
struct job_options;
template <class State, class... Messages>
class durable; // "inbox/durable.hpp"
template <class Target>
struct ask_target; // "inbox/steps/ask.hpp"
namespace store {
struct executor;
} // namespace store
namespace actors {
class blocking_request;
struct service_table;
class service_host_state;
} // namespace actors

namespace detail {
/// `serve` passes a workflow on without `adapt`, as it does an actor.
template <workflow_function F>
inline constexpr bool runs_elsewhere<F> = true;
} // namespace detail

/// Where in its life a service is.
enum class stage : std::uint8_t {
  starting, ///< Nothing is open yet.
  started,  ///< Its queues are served.
  stopping, ///< Nothing more is claimed, and handlers come to their ends.
  stopped,  ///< Nothing runs any more.
};

/// Serves queues of one database: claims due rows, runs handlers, settles.
///
/// Functions run on threads of the service, never on CAF's. Its actors live in
/// a small system of their own: beside a host's they neither wait for the
/// host's actors nor keep its scheduler awake. `drain`, `wake` and `snapshot`
/// may be called from any thread, the rest from one.
class service {
public:
  /// Nothing is opened before `start`.
  explicit service(pool over, service_settings settings = {});
  /// Leaves nothing behind that runs.
  service(service&&) noexcept;
  /// Stops what this one served.
  service& operator=(service&&) noexcept;
  /// Stops, as `stop` does.
  ~service();

  /// Serves one queue with a handler. Refusals are kept for `start`.
  service& serve(expected<subscription> queue, handler with);

  /// Serves one queue with a handler that takes up to
  /// `subscription_settings::batch` rows in one call.
  service& serve(expected<subscription> queue, batch_handler with);

  /// Serves one queue of a described struct's table with a function (see
  /// `adapt`): `serve<send_email>("emails", send, {.workers = 4})`.
  template <described Row, class F>
  requires(!detail::runs_elsewhere<F>) service& serve(
    std::string name, F with, subscription_settings how = {}) {
    static_assert(detail::has_input<F, description_of<Row>>,
                  "inbox: the table has no payload for the handler to read; "
                  "make it take the described struct, or describe the payload");
    static_assert(detail::has_opening<F, description_of<Row>>,
                  "inbox: the description says how transactions open, but this "
                  "form opens no transaction for a job unless the handler "
                  "takes inbox::transaction<Db>&");
    static_assert(
      detail::can_open<F, description_of<Row>>,
      "inbox: the database that the handler writes to does not open "
      "transactions as the description says; SQLite has modes, and "
      "servers have isolation levels");
    auto queue = to_table<Row>().transform([&name, &how](table t) {
      return subscription{std::move(name), std::move(t), std::move(how)};
    });
    return serve(std::move(queue), adapt(std::move(with)));
  }

  /// Serves a queue of the standard table with any kind of handler:
  /// `serve(mails, send_mail, {.workers = 4})`. A function takes a `Job`, or a
  /// batch of them. An actor is a `job_handler<Job>`, or takes a `message`.
  template <class Job, class F>
  service& serve(const job_queue<Job>& queue, F with,
                 subscription_settings settings = {}) {
    if constexpr (detail::runs_elsewhere<F>) {
      return serve(queue.to_subscription(std::move(settings)),
                   detail::for_job<Job>(with));
    } else {
      using input = typename detail::input_type<F>::type;
      static_assert(std::is_same_v<input, Job> || std::is_void_v<input>,
                    "inbox: the handler of a job_queue<Job> takes a Job");
      return serve(queue.to_subscription(std::move(settings)),
                   adapt(std::move(with)));
    }
  }

  /// Serves one queue with an actor of the host's, local or remote, that
  /// answers an `inbox::message` with an `inbox::outcome`. Its actor system
  /// outlives the service.
  service& serve(expected<subscription> queue, const caf::actor& with);

  /// Serves one queue with a typed, `stoppable` or `supervised` actor.
  /// Needs "inbox/actors/actor_handler.hpp".
  service& serve(expected<subscription> queue, const actor_handler& with);

  /// Serves one queue with a workflow function; see "inbox/workflow.hpp". Up to
  /// `prefetch` workflows are in progress on the queue's `workers` threads.
  service& serve(expected<subscription> queue, workflow_handler function);
  /// Serves a queue of the standard table with a workflow that takes a `Job`.
  template <class Job, detail::workflow_function F>
  service& serve(const job_queue<Job>& queue, F function,
                 subscription_settings settings = {}) {
    static_assert(std::is_same_v<typename detail::input_type<F>::type, Job>,
                  "inbox: the workflow of a job_queue<Job> takes a Job");
    return serve(queue.to_subscription(std::move(settings)),
                 workflow_handler{std::move(function)});
  }

  /// Serves durable actors of one type; see "inbox/durable.hpp".
  template <class State, class... Messages>
  service& serve(const durable<State, Messages...>& type,
                 subscription_settings settings = {}) {
    return serve(type.to_subscription(std::move(settings)), type.to_handler());
  }

  /// Serves durable actors whose handlers take the state's `dependencies_type`.
  /// The service keeps this value, and all workers share it.
  template <class State, class... Messages,
            std::convertible_to<typename State::dependencies_type> Dependencies>
  service& serve(const durable<State, Messages...>& type,
                 Dependencies dependencies,
                 subscription_settings settings = {}) {
    return serve(type.to_subscription(std::move(settings)),
                 type.to_handler(std::move(dependencies)));
  }

  /// Serves one queue by worker nodes that join this process. Its table has
  /// leases, since a node may be lost at any time. As many rows are in work as
  /// the nodes have slots, whatever `workers` says.
  service& serve(expected<subscription> queue, const remote_workers& by);

  /// Either of them for a queue of a described struct's table.
  template <described Row, class Elsewhere>
  requires(detail::runs_elsewhere<Elsewhere>) service& serve(
    std::string name, const Elsewhere& with, subscription_settings how = {}) {
    return serve(to_table<Row>().transform([&name, &how](table t) {
      return subscription{std::move(name), std::move(t), std::move(how)};
    }),
                 with);
  }

  /// Serves the queue that this name leads to, with any kind of handler.
  /// @pre `route` was told where that is; `start` refuses it otherwise.
  template <class F>
  service& serve(std::string name, F with, subscription_settings how = {}) {
    auto queue = routed(std::move(name), std::move(how));
    if constexpr (detail::runs_elsewhere<F>)
      return serve(std::move(queue), with);
    else
      return serve(std::move(queue), adapt(std::move(with)));
  }

  /// Leads messages of this name into a table, where each becomes a row whose
  /// group is the name. "reports.*" leads all names that begin so; an exact
  /// name comes first, and then the longest beginning.
  service& route(std::string name, expected<table> into);
  /// The same for a described struct's table.
  template <described Row>
  service& route(std::string name) {
    return route(std::move(name), to_table<Row>());
  }
  /// The same for a table with an insert of its own, or for something else that
  /// takes messages. Called by whoever publishes, on any thread.
  service& route(std::string name, publisher::function by);

  /// Puts a layer around every message that the service and its handlers send,
  /// or around every handler, within the layers that were added before it.
  /// @pre the service has not started.
  service& layer(publish_layer around);
  /// The same around every handler.
  service& layer(handler_layer around);

  /// Records what the service and its handlers send of the names that an outbox
  /// tracks, and marks the records of what its handlers have processed.
  /// Whatever other layers put into a message is recorded, too. Once the
  /// service has started, it sends again what nobody has processed.
  service& use(const outbox& records);

  /// Copies a broker's messages into a queue, once for each message id, and
  /// acknowledges them after the commit. Any service may serve that queue. The
  /// ids are kept in the table "inbox_ingested", which is created if it is
  /// missing. A broker that is away does not fail the start.
  ///
  ///   service.ingest(inbox::make_source("nats://bus", {.topic = "orders"}),
  ///                  orders);
  ///
  /// @pre the service has not started.
  service& ingest(expected<shared_source> from, expected<subscription> queue,
                  ingest_settings settings = {});
  /// Copies messages into a queue of the standard table.
  template <class Job>
  service& ingest(expected<shared_source> from, const job_queue<Job>& queue,
                  ingest_settings settings = {}) {
    return ingest(std::move(from), queue.to_subscription(),
                  std::move(settings));
  }
  /// Copies messages into a queue of a described struct's table.
  template <described Row>
  service& ingest(expected<shared_source> from, std::string queue,
                  ingest_settings settings = {}) {
    return ingest(std::move(from), to_table<Row>().transform([&queue](table t) {
      return subscription{std::move(queue), std::move(t), {}};
    }),
                  std::move(settings));
  }

  /// Adds a row with this message whenever its time comes: exactly one for each
  /// slot, however many processes have the schedule. Whoever adds it changes
  /// the schedule's line in the table "inbox_control" in the same transaction;
  /// that table lies beside the queue's, and is made when it is missing.
  ///
  ///   service.schedule("0 7 * * 1-5 Europe/Berlin", {.name = "reports"});
  ///
  /// @param when minute, hour, day of the month, month and day of the week as
  ///        cron has them, or its name for all five; then a time zone, which is
  ///        UTC unless given.
  /// @param message its name is that of a queue which the service serves, or
  ///        leads into a table. It passes no layer and no outbox.
  /// @pre the service has not started.
  service& schedule(std::string_view when, outgoing message,
                    schedule_settings how = {});
  /// The same for a value of a `published` type.
  template <published T>
  service& schedule(std::string_view when, const T& value,
                    schedule_settings how = {}) {
    outgoing message;
    const auto written = publisher{[&message](const outgoing& m) {
      message = m;
      return expected<void>{};
    }}(value);
    return schedule_any(
      when, written.transform([&message] { return std::move(message); }),
      std::move(how));
  }

  /// Calls a function at that point of the service's life, one after the other.
  /// A failure of it ends the start; while the service stops it is logged.
  service& at(stage when, std::function<expected<void>()> call);

  /// Sends a message where its name leads, and wakes who serves it. Never tried
  /// twice. Any thread, once the service has started.
  /// @returns `errc::no_route`; as `enqueue`.
  expected<void> publish(const outgoing& message);
  /// The same for a value of a `published` type.
  template <published T>
  expected<void> publish(const T& value, encoding as = encoding::json) {
    return publisher{[this](const outgoing& m) { return publish(m); }}(value,
                                                                       as);
  }
  /// The same for whoever needs a publisher; it may outlive the service.
  publisher as_publisher() const;

  /// Opens the database, checks every subscription and starts claiming.
  /// @returns the first refusal; then nothing runs.
  expected<void> start();

  /// `start`, then serves until `drain` is called or the service ends by
  /// itself, then `stop`. Also drains at SIGINT and SIGTERM, at the second one
  /// at once; a host that handles signals itself calls `start` and `stop`.
  expected<void> run();

  /// Claims nothing more and lets handlers finish; returns at once.
  /// @param at_once as if the drain time-out had passed already.
  void drain(bool at_once = false);

  /// Drains, waits for the handlers up to their drain time-out, releases
  /// what is left and closes every session. Idempotent.
  /// @returns why the service stopped by itself, if it did (`fail_fast`).
  expected<void> stop();

  /// Waits until somebody drains the service or it has ended by itself, at
  /// most for `at_most`. @returns true when it drains or has ended.
  bool wait(duration at_most);

  /// Adds a row to a queue this service serves, and wakes it once the row is
  /// committed. Never tried twice.
  /// @returns its id, or that of the row that has its unique key;
  ///          `errc::outcome_unknown` when the session ended in the commit, and
  ///          the row may be there or not.
  expected<row_id> enqueue(std::string_view queue, const new_row& row);

  /// The same for a described struct of the queue's table.
  template <described Row>
  expected<row_id> enqueue(std::string_view queue, const Row& row) {
    return enqueue_many(queue, std::span<const Row>{&row, 1})
      .transform(
        [](std::vector<row_id> ids) { return std::move(ids.front()); });
  }

  /// Adds rows to a queue this service serves, all or none, and wakes it once
  /// they are committed. Never tried twice.
  /// @returns the new rows' ids, in the order of `rows`; as `enqueue`.
  expected<std::vector<row_id>> enqueue_many(std::string_view queue,
                                             std::span<const new_row> rows);

  /// The same for described structs of the queue's table.
  template <described_rows Rows>
  expected<std::vector<row_id>> enqueue_many(std::string_view queue,
                                             const Rows& rows) {
    using row = std::ranges::range_value_t<Rows>;
    return to_table<row>().and_then([&](const table& to) {
      return enqueue_into(queue, to, rows_of(std::span<const row>{rows}));
    });
  }

  /// Puts dead letters of a queue this service serves back into it, due now and
  /// at their first attempt, and wakes it. What the database refuses stays a
  /// dead letter, and the log tells why.
  /// @returns how many went back; `errc::declaration` for a queue without dead
  ///          letters, or with them among rows of this service's other queues
  ///          (`with_others`); `errc::missing_role` for a group without any.
  expected<std::uint64_t> redrive(std::string_view queue,
                                  const redrive_options& which = {});

  /// Keeps everybody from claiming rows of a queue that this service serves,
  /// in whatever process, until `resume`; also when all of them start anew.
  /// Rows in work go on, and rows may be added.
  /// @param by who asks, for whoever wonders why the queue stands still.
  /// @returns whether it was not paused before.
  expected<bool> pause(std::string_view queue,
                       std::string_view by = "a service");
  /// Lets such a queue go on. @returns whether it was paused.
  expected<bool> resume(std::string_view queue);

  /// Sends a signal or a message to a workflow of a queue that this service
  /// serves, and wakes the queue; see `send_signal`.
  expected<signal_result> signal(std::string_view queue,
                                 const job_signal& signal);

  /// Looks for rows of that queue now, ahead of the poll. For "" every queue
  /// does, and schedules look at the clock.
  void wake(std::string_view queue = {});

  /// Runs `work` on a session of the pool, on that session's thread, and
  /// waits for it.
  /// @returns `errc::no_session` when none comes free within `at_most`;
  ///          `errc::handler_failed` when `work` throws, after a rollback.
  expected<void> with_session(std::function<expected<void>(connection&)> work,
                              duration at_most = 30s);

  /// The queues that it serves as an AsyncAPI document, in JSON, for people and
  /// tools that want to know which messages go where. A type tells its schema
  /// by an `inbox_schema` beside it, as its name by `inbox_message`.
  std::string asyncapi(const service_title& title = {}) const;

  /// The queues that it serves, in the order they were declared; an `ui` shows
  /// them.
  std::vector<subscription> queues() const;

  /// The name that calls such as `pause` take for a queue, and that its metrics
  /// have. If an earlier queue of another table has the same name, the table is
  /// appended: "mails.tenant_b.inbox_jobs".
  std::string served_name(const subscription& queue) const;

  /// The pool that the service was constructed with.
  const pool& database_pool() const;

  /// Figures of each queue in the order they were declared, from the start on
  /// and also after the stop.
  service_snapshot snapshot() const;

  /// Declares that the queue of the snapshot's name is a relay, whose state
  /// `snapshot` and the monitor then report. `use` does this for its outbox.
  /// @param read called on any thread.
  /// @pre the service has not started.
  service& report_relay(std::function<relay_snapshot()> read);

private:
  friend class monitor;
  friend class ui;
  friend class actors::blocking_request;
  friend class actors::service_host_state;

  /// Calls a function, on any thread, once the service drains.
  void when_draining(std::function<void()> notify);
  /// Its queues' tables, and those of its outboxes.
  std::vector<actors::service_table> tables() const;
  service& schedule_any(std::string_view when, expected<outgoing> message,
                        schedule_settings how);
  expected<subscription> routed(std::string name, subscription_settings how);
  expected<std::vector<row_id>>
  enqueue_into(std::string_view queue, const table& to, const new_rows& rows);

  class body;
  std::unique_ptr<body> body_;
};

/// Jobs commit at once, and wake their queue, which the service must serve.
template <>
struct job_target<service> {
  /// Adds all rows or none.
  static expected<std::vector<row_id>> add(service& server,
                                           const subscription& queue,
                                           std::span<const new_row> rows,
                                           const job_options&) {
    return server.enqueue_many(server.served_name(queue), rows);
  }
};

/// Signals commit at once, and wake their queue, which the service must serve.
template <>
struct signal_target<service> {
  /// Calls `service::signal`.
  static expected<signal_result>
  send(service& server, const subscription& queue, const job_signal& signal) {
    return server.signal(server.served_name(queue), signal);
  }
};

/// A request wakes its queue. If a service of this process writes the reply, it
/// arrives without a query.
template <>
struct ask_target<service> {
  /// See `inbox::ask`. Any thread.
  static expected<std::string> ask(service& server, const subscription& queue,
                                   job_signal request, duration timeout);
  /// @cond
  static expected<void>
  read(service& server, const subscription& queue,
       const std::function<expected<void>(const store::executor&)>& reader);
  /// @endcond
};

} // namespace inbox
