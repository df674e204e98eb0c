#include "inbox/actors/service.hpp"

#include "inbox/actors/body.hpp"
#include "inbox/actors/outbox.hpp"
#include "inbox/actors/service/signal_watch.hpp"
#include "inbox/actors/service/startup.hpp"
#include "inbox/actors/workers/async_line.hpp"
#include "inbox/asyncapi.hpp"
#include "inbox/store/schema/workflow_tables.hpp"

namespace inbox {

service::service(pool over, service_settings settings)
  : body_{std::make_unique<body>(std::move(over), std::move(settings))} {}

service::service(service&&) noexcept = default;
service& service::operator=(service&&) noexcept = default;
service::~service() = default;

service& service::serve(expected<subscription> queue, handler with) {
  body_->queues.declared().add(std::move(queue), std::move(with));
  return *this;
}

service& service::serve(expected<subscription> queue, batch_handler with) {
  body_->queues.declared().add(std::move(queue), std::move(with));
  return *this;
}

service& service::serve(expected<subscription> queue, const caf::actor& with) {
  return serve(std::move(queue), actor_handler{with});
}

service& service::serve(expected<subscription> queue,
                        const actor_handler& with) {
  body_->queues.declared().add(std::move(queue), with);
  return *this;
}

service& service::serve(expected<subscription> queue,
                        const remote_workers& by) {
  if (by.handler && queue) {
    auto open = [handler = by.handler,
                 concurrency = queue->settings.workers](auto ends) {
      return std::make_shared<actors::async_line>(handler, concurrency, ends);
    };
    body_->queues.declared().add(std::move(queue),
                                 actors::own_workers{std::move(open), nullptr});
    return *this;
  }
  if (queue && queue->description.kind() != form::lease)
    queue = actors::in_queue(
      {errc::unsupported_form,
       "worker nodes need a table with a locked_until column: a lock "
       "would hold one connection for each of their jobs"},
      *queue);
  if (!queue) {
    body_->queues.declared().add(std::move(queue), handler{});
    return *this;
  }
  // Their slots bound the rows in work, and come and go.
  queue->settings.workers = std::max(queue->settings.workers,
                                     queue->settings.prefetch);
  const auto name = queue->name;
  body_->queues.declared().add(
    std::move(queue),
    actors::own_workers{[by, name](auto ends) { return by.open(name, ends); },
                        nullptr, by.nodes});
  return *this;
}

service& service::serve(expected<subscription> queue,
                        workflow_handler function) {
  if (const auto obstacle = queue ? find_workflow_obstacle(queue->description)
                                  : std::nullopt)
    queue = actors::in_queue({errc::missing_role, *obstacle}, *queue);
  body_->queues.declared().add(std::move(queue), std::move(function));
  return *this;
}

expected<signal_result> service::signal(std::string_view queue,
                                        const job_signal& signal) {
  return body_->queues.declared().find(queue).and_then(
    [&](const subscription* served) {
      return body_->queues.requests()->signal_and_wait(*served, signal);
    });
}

std::string service::asyncapi(const service_title& title) const {
  std::vector<documented_queue> all;
  for (const auto& d : body_->queues.declared().all()) {
    handler_types types;
    if (const auto* one = std::get_if<handler>(&d.target))
      types = one->types();
    else if (const auto* many = std::get_if<batch_handler>(&d.target))
      types = many->types;
    all.push_back(
      {d.queue, types.schema, types.replies, types.reply_schema, types.sends});
  }
  const auto& source = body_->queues.declared().source().to;
  return to_asyncapi(title, source ? (*source)->description() : "unknown", all);
}

expected<void> service::start() {
  return body_->start();
}

expected<void> service::run() {
  const actors::signal_watch signals{[this](int count) { drain(count > 1); }};
  if (auto started = body_->start(); !started)
    return started;
  body_->context.end->wait({});
  return body_->stop();
}

void service::drain(bool at_once) {
  body_->context.end->drain(at_once);
}

void service::when_draining(std::function<void()> notify) {
  body_->context.end->when_draining(std::move(notify));
}

expected<void> service::stop() {
  return body_->stop();
}

bool service::wait(duration at_most) {
  return body_->context.end->wait(std::min(at_most, max_delay));
}

expected<row_id> service::enqueue(std::string_view queue, const new_row& row) {
  return enqueue_many(queue, {&row, 1}).transform([](std::vector<row_id> ids) {
    return std::move(ids.front());
  });
}

expected<std::vector<row_id>>
service::enqueue_many(std::string_view queue, std::span<const new_row> rows) {
  const auto& writer = *body_->queues.requests();
  return body_->queues.declared().find(queue).and_then(
    [&](const subscription* to) {
      return writer.add_and_wait(*to, to->description,
                                 rows_of(*to, rows, writer.jobs().now()));
    });
}

service& service::route(std::string name, expected<table> into) {
  body_->router.add_route(std::move(name), std::move(into));
  return *this;
}

service& service::route(std::string name, publisher::function by) {
  body_->router.add_route(std::move(name), std::move(by));
  return *this;
}

service& service::layer(publish_layer around) {
  body_->router.add_layer(std::move(around));
  return *this;
}

service& service::layer(handler_layer around) {
  body_->queues.declared().add_layer(std::move(around));
  return *this;
}

service& service::use(const outbox& records) {
  body_->use(records.core_);
  return *this;
}

service& service::ingest(expected<shared_source> from,
                         expected<subscription> queue,
                         ingest_settings settings) {
  body_->ingests.add(std::move(from), std::move(queue), std::move(settings));
  return *this;
}

service& service::at(stage when, std::function<expected<void>()> call) {
  body_->at(when, std::move(call));
  return *this;
}

service& service::schedule(std::string_view when, outgoing message,
                           schedule_settings how) {
  return schedule_any(when, std::move(message), std::move(how));
}

service& service::schedule_any(std::string_view when,
                               expected<outgoing> message,
                               schedule_settings how) {
  body_->scheduler.add(when, std::move(message), std::move(how));
  return *this;
}

expected<void> service::publish(const outgoing& message) {
  return body_->router.as_publisher()(message);
}

publisher service::as_publisher() const {
  return body_->router.as_publisher();
}

expected<subscription> service::routed(std::string name,
                                       subscription_settings how) {
  return body_->router.queue_for(std::move(name), std::move(how));
}

void service::wake(std::string_view queue) {
  body_->queues.wake(queue);
  if (queue.empty())
    body_->scheduler.wake();
}

expected<void>
service::with_session(std::function<expected<void>(connection&)> work,
                      duration at_most) {
  return body_->queues.pool().run(work, at_most);
}

std::vector<actors::service_table> service::tables() const {
  std::vector<actors::service_table> all;
  if (const auto& source = body_->queues.declared().source().to)
    for (const auto& queue : queues())
      all.push_back({*source, queue, false, body_->queues.pool_for_monitoring(),
                     body_->queues.declared().source().notifies_always()});
  for (const auto& read : body_->relay_reports)
    for (const auto name = read().name; auto& served : all)
      served.has_records = served.has_records || served.of.name == name;
  for (const auto& records : body_->outboxes)
    std::ranges::move(records->tables(), std::back_inserter(all));
  return all;
}

std::vector<subscription> service::queues() const {
  return body_->queues.declared().as_served();
}

std::string service::served_name(const subscription& queue) const {
  return body_->queues.declared().served_name(queue);
}

const pool& service::database_pool() const {
  return body_->queues.declared().source();
}

namespace {

/// A restart would interrupt the work of any broker that accepts its login.
duration all_brokers_refused_for(const service_snapshot& snapshot) {
  auto shortest = duration::max();
  for (const auto& relay : snapshot.relays)
    shortest = std::min(shortest, relay.logins_refused_for);
  for (const auto& ingest : snapshot.ingests)
    shortest = std::min(shortest, ingest.logins_refused_for);
  return shortest == duration::max() ? duration{} : shortest;
}

void add_refused_logins(const pool& source, service_snapshot& snapshot) {
  if (source.to && *source.to)
    snapshot.logins_refused_for = std::max(snapshot.logins_refused_for,
                                           (*source.to)->logins_refused_for());
}

} // namespace

service_snapshot service::snapshot() const {
  auto now = body_->queues.snapshot();
  now.schedules = body_->scheduler.snapshot();
  for (const auto& read : body_->relay_reports)
    now.relays.push_back(read());
  const bool only_relays = now.queues.size() == now.relays.size();
  std::optional<bool> are_relays_ready;
  for (const auto& records : body_->outboxes)
    if (auto relay = records->snapshot()) {
      are_relays_ready = are_relays_ready.value_or(true) && relay->is_ready;
      std::ranges::move(relay->relays, std::back_inserter(now.relays));
    }
  if (only_relays)
    now.is_ready = are_relays_ready.value_or(now.is_ready)
                   && std::ranges::all_of(now.relays,
                                          &relay_snapshot::is_available);
  body_->ingests.add_to(now);
  if (only_relays)
    now.logins_refused_for = all_brokers_refused_for(now);
  add_refused_logins(database_pool(), now);
  for (const auto& records : body_->outboxes)
    if (const auto source = records->core()->source())
      add_refused_logins(*source, now);
  return now;
}

service& service::report_relay(std::function<relay_snapshot()> read) {
  body_->relay_reports.push_back(std::move(read));
  return *this;
}

} // namespace inbox
