#include "commands/relaying.hpp"

#include "inbox/transport/settings.hpp"

#include "commands/new_row.hpp"
#include "commands/outbox_broker.hpp"
#include "commands/served_queues.hpp"
#include "program/handler.hpp"

#include <format>

namespace inboxctl {

using inbox::column_role;
using inbox::expected;
using inbox::record_settings;

namespace {

/// Exit code 65 is no failure of the program: nobody will ever take the record,
/// and the policy for those that do not read says what becomes of it.
inbox::handler taken_or_refused(inbox::handler by) {
  return [by = std::move(by)](const inbox::delivery& d,
                              inbox::context& about) -> inbox::handled {
    auto answer = by(d, about);
    if (!answer || answer->what() != inbox::outcome::kind::drop)
      return answer;
    const auto& why = answer->reason();
    return inbox::refuse(inbox::errc::undecodable,
                         "exit code 65" + (why.empty() ? "" : ": " + why));
  };
}

/// What was sent waits for whoever handles it to end its record.
inbox::handler sent_again(inbox::handler by, inbox::duration after) {
  return [by = std::move(by), after](const inbox::delivery& d,
                                     inbox::context& about) {
    auto answer = by(d, about);
    if (answer && answer->what() == inbox::outcome::kind::ack)
      answer = inbox::retry_after(
        inbox::actors::wait_for_handler(after, d.attempt()));
    return answer;
  };
}

/// The stored headers, and those that a broker would get.
expected<inbox::header_map> program_headers(const inbox::delivery& record,
                                            const inbox::outbox_settings& how) {
  return inbox::actors::relayed_message(record, how)
    .transform([&record](inbox::outgoing message) {
      if (message.partition_key)
        message.headers[std::string{inbox::message_key_header}]
          = *message.partition_key;
      message.headers.merge(record.headers().value_or(inbox::header_map{}));
      return std::move(message.headers);
    });
}

/// A program takes one record at a time, and has the outbox's time-out.
inbox::subscription program_queue(const record_settings& of,
                                  const inbox::outbox_settings& how) {
  auto queue = of.records.queue;
  const auto relayed = inbox::actors::relayed(queue.description, how);
  queue.settings.workers = relayed.workers;
  queue.settings.ordered_by_key = relayed.ordered_by_key;
  queue.settings.poll_interval = relayed.poll_interval;
  queue.settings.lease = relayed.lease;
  queue.description = queue.description.with_deferred_payloads();
  return queue;
}

} // namespace

inbox::outbox_settings relay_settings(const record_settings& of,
                                      const reporter& tell) {
  inbox::outbox_settings how;
  how.when = of.until_handled ? inbox::processed::when_handled
                              : inbox::processed::when_sent;
  how.resend_after = of.resend_after;
  how.log = tell.sink();
  how.relaying = of.relay.settings;
  if (of.relay.cloudevents)
    how.relaying.cloudevents_prefix = inbox::cloudevents_prefix_for(
      of.relay.url);
  return how;
}

/// Where a table has no due time, a record that nobody took waits in this
/// process alone, and is no reason to go on.
template <class Handler>
void relaying::serve(const inbox::subscription& queue, Handler by,
                     std::string_view destination) {
  auto line = std::format(
    "relaying {} ({}){}{}", queue.name, to_string(queue.description.kind()),
    destination, queue.settings.ordered_by_key ? ", in order by key" : "");
  const auto left = std::make_shared<left_records>();
  serving::look has_work;
  if (!queue.description.has(column_role::retry_after))
    has_work = [&pool = work_.pool, queue, left](inbox::connection& on) {
      return inbox::admin{pool, on}.record_stats(queue).transform(
        [&](const inbox::record_counts& seen) {
          return seen.waiting > left->size();
        });
    };
  run_.add(queue, noting(std::move(by), left), std::move(line),
           std::move(has_work));
  sent_.push_back({queue, left});
}

expected<void> relaying::add_program(const record_settings& of) {
  auto found = find_program(of.records.exec, work_.config.folder());
  if (!found)
    return std::unexpected(
      std::move(found.error()).in_subscription(of.records.queue.name));
  if (!spawns_) {
    auto made = make_spawner();
    if (!made)
      return std::unexpected{std::move(made.error())};
    spawns_ = std::move(*made);
  }
  const auto how = relay_settings(of, tell_);
  found->headers = [how](const inbox::delivery& record) {
    return program_headers(record, how);
  };
  auto by = taken_or_refused(
    program_handler(std::move(*found), spawns_, tell_.sink(), run_.stopping()));
  if (of.until_handled)
    by = sent_again(std::move(by), of.resend_after);
  serve(program_queue(of, how), std::move(by));
  return {};
}

void relaying::serve_batches(const record_settings& of,
                             const inbox::outbox_settings& how) {
  auto [queue, handler, snapshot] = relays_.make(of.records.queue, how,
                                                 run_.service().as_publisher());
  queue.settings.on_failure = queue.settings.on_decode_failure
    = of.records.queue.settings.on_decode_failure;
  run_.service().report_relay(std::move(snapshot));
  serve(queue, std::move(handler),
        how.sink ? " to " + how.sink->description() : "");
}

expected<void> relaying::add_route(const record_settings& of) {
  const auto& name = of.records.queue.name;
  const auto& to = *work_.config.find_route(name);
  auto admin = admin_of(work_);
  const auto typed = with_payload_type(admin, to);
  if (!typed)
    return std::unexpected{explain(typed.error(), to.queue)};
  run_.service().route(name, typed->description);
  serve_batches(of, relay_settings(of, tell_));
  return {};
}

expected<void> relaying::add_broker(const record_settings& of) {
  auto how = relay_settings(of, tell_);
  auto& sink = sinks_[{of.relay.url, of.relay.secrets, of.relay.timeout}];
  if (!sink) {
    auto made = make_outbox_sink(of);
    if (!made)
      return std::unexpected{std::move(made.error())};
    sink = std::move(*made);
  }
  how.sink = sink;
  serve_batches(of, how);
  return {};
}

/// Where the table keeps the reasons, it knows of other runs, too.
expected<std::uint64_t> relaying::count_failed(const sent& name,
                                               inbox::admin& admin) const {
  if (!name.of.description.has(column_role::last_error))
    return name.left->size();
  return admin.count_failed_records(name.of);
}

void relaying::tell_of_failed() const {
  auto admin = open_admin(work_);
  if (!admin)
    return; // those who look will see the records
  for (const auto& name : sent_)
    if (const auto count = count_failed(name, *admin); count && *count > 0)
      tell_.say(std::format(
        "{} of {} still wait{}; inboxctl outbox list shows {}",
        records_in_words(*count), name.of.name, *count == 1 ? "s" : "",
        name.of.description.has(column_role::last_error) ? "why" : "them"));
}

} // namespace inboxctl
