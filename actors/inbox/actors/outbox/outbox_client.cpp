#include "inbox/actors/outbox/outbox_client.hpp"

#include <ranges>

#include "inbox/actors/outbox/message_id.hpp"
#include "inbox/actors/outbox/record_message.hpp"
#include "inbox/delivery/delivery.hpp"
#include "inbox/transport/settings.hpp"
#include "inbox/values/fault_point.hpp"

namespace inbox::actors {

namespace {

constexpr duration close_limit = 5s;

/// A scan passes over the young records of such a table.
bool knows_record_age(const records& table) {
  const auto& columns = table.of().description;
  return columns.has(column_role::retry_after)
         || columns.has(column_role::created_at);
}

std::shared_ptr<outgoing> prepare_for_record(const records& table,
                                             const outgoing& message) {
  auto sent = std::make_shared<outgoing>(message);
  sent->message_id = chosen_message_id(message);
  sent->headers.erase(std::string{message_id_header});
  const bool had_record = sent->headers.erase(std::string{outbox_id_header})
                          > 0;
  const bool stores_id = stores_message_id(table.of().description);
  if (had_record && !stores_id) // another outbox has set the id
    sent->message_id.clear();
  if (stores_id && sent->message_id.empty())
    sent->message_id = random_message_id();
  return sent;
}

expected<value> check_recorded(expected<value> id) {
  if (!id)
    return refuse(errc::not_recorded, "the message was not recorded, and so it "
                                      "was not sent: "
                                        + id.error().to_string());
  fault_point("recorded");
  return id;
}

} // namespace

std::unexpected<failure> no_outbox_database(std::string_view name) {
  return refuse(errc::not_recorded,
                "the outbox has no database yet, so \"" + std::string{name}
                  + "\" cannot be recorded; call outbox::open");
}

outbox_client::outbox_client(caf::actor_system& system, settings options)
  : settings_{std::move(options)} {
  const auto& outbox = settings_.outbox;
  // Publishers fail while the pool backs off, so it does that only briefly.
  pool_->open(system,
              {.database = settings_.database,
               .book = {.size = outbox.connections, .backoff_cap = 500ms},
               .clock = outbox.clock,
               .log = outbox.log,
               .on_death = settings_.on_death,
               .parks = true});
  auto run_sender = [sender = sender_, actor = actor_,
                     on_death = settings_.on_death](auto step) {
    if (auto posted = sender->post([actor, step] { actor->send(step()); });
        !posted)
      on_death(posted.error());
  };
  auto prune = [source = settings_.database, names = settings_.names](
                 connection& database, time_point before) {
    return prune_outbox(database, source->speaks(), names->tables(), before);
  };
  actor_->reset(spawn_outbox(system, {.outbox = outbox,
                                      .pool = pool_->actor(),
                                      .run_sender = run_sender,
                                      .stopping = stopping_.get_token(),
                                      .prune = prune,
                                      .on_rejection = settings_.on_rejection}));
  monitor_actor(actor_->get(), "outbox", settings_.on_death);
  if (settings_.added)
    writer_ = std::make_shared<batch_writer>(
      system,
      std::make_shared<job_writer>(settings_.database, pool_, outbox.clock,
                                   settings_.added),
      settings_.on_death, write_budget::unlimited());
}

/// An insert on a connection that had been lost had no effect, so it is safe to
/// repeat.
expected<value> outbox_client::record(const records& table,
                                      const outgoing& message) const {
  const auto insert = [&](connection& database) {
    return table.add(database, message, settings_.outbox.clock());
  };
  return check_not_blocked(
           *settings_.database,
           "record the message in that transaction with outbox::record")
    .and_then([&] {
      auto id = pool_->try_run(insert);
      if (!id)
        id = pool_->run(insert, settings_.database->statement_timeout());
      if (*id || id->error().code() != errc::connection_lost)
        return std::move(*id);
      // With this purpose, the job waits while the pool reconnects.
      pending_reply<value> retried;
      pool_->submit({.job = job_for(retried.make_reply(), insert),
                     .purpose = loan_purpose::settle});
      return retried.wait(2s).value_or(no_connection_within(2s));
    });
}

/// The id that a resent message would get. A record that cannot be read back
/// has been processed already, or is read only by custom statements.
std::string outbox_client::derived_id(const records& table,
                                      const outgoing& message,
                                      const value& id) const {
  // Only the stored record shows whether a custom insert has kept a chosen id.
  if (message.message_id.empty() && !table.id_needs_stored_record(message))
    return table.derive_id(message, id);
  const auto read = [&](connection& database) {
    return table.read_one(database, id, settings_.outbox.clock());
  };
  auto found = pool_->try_run(read);
  const auto page = found ? std::move(*found) : pool_->run(read);
  if (page && !page->records.empty() && page->records.front().message)
    return page->records.front().message->message_id;
  return message.message_id.empty() ? table.derive_id(message, id)
                                    : message.message_id;
}

expected<void> outbox_client::publish(const shared_records& table,
                                      const outgoing& message,
                                      const publisher& destination) const {
  const auto sent = prepare_for_record(*table, message);
  auto id = check_recorded(record(*table, *sent));
  if (!id || settings_.outbox.sink) // the relay sends it, in its turn
    return id.transform([](const value&) {});
  link_to_record(*table, *sent, *id);
  return conclude(table, std::move(*id), destination, destination(*sent));
}

staged_message
outbox_client::stage(const shared_records& table, const outgoing& message,
                     const std::shared_ptr<const message_path>& next) const {
  const auto sent = prepare_for_record(*table, message);
  staged_message staged{
    .queue = {table, &table->of()},
    .row = table->row_for(*sent, settings_.outbox.clock()),
    .database = settings_.database,
    .record_writer = writer_,
    .record_id = [table](expected<std::vector<row_id>> ids) {
      if (!ids && ids.error().is_outcome_unknown())
        return expected<value>{std::unexpected(ids.error())};
      return check_recorded(
        std::move(ids).and_then(std::bind_front(&records::id_from, table)));
    }};
  if (!settings_.outbox.sink)
    staged.forward = [self = shared_from_this(), table, sent,
                      next](const value& id) {
      self->link_to_record(*table, *sent, id);
      return recorded_message{
        .next = next->stage(*sent),
        .conclude = std::bind_front(&outbox_client::conclude, self, table, id,
                                    next->send)};
    };
  return staged;
}

void outbox_client::link_to_record(const records& table, outgoing& message,
                                   const value& id) const {
  message.headers.emplace(outbox_id_header, records::write_id(id));
  set_message_id(message, stores_message_id(table.of().description)
                            ? message.message_id
                            : derived_id(table, message, id));
  table.add_check(message);
}

expected<void> outbox_client::conclude(const shared_records& table, value id,
                                       const publisher& destination,
                                       expected<void> result) const {
  fault_point("sent");
  switch (resend_policy{settings_.outbox}.verdict(result)) {
    case send_verdict::sent:
      if (resend_policy{settings_.outbox}.marks_when_sent())
        actor_->send(mark_records{
          {.table = table, .kind = event::ack, .ids = {std::move(id)}}});
      return {};
    case send_verdict::rejected:
      actor_->send(mark_records{
        {.table = table, .kind = event::discard, .ids = {std::move(id)}}});
      return result;
    default:
      resend_in_background(
        resend_task::for_record(table, std::move(id), destination),
        result.error());
      return {};
  }
}

expected<records::state> outbox_client::check(const shared_records& table,
                                              const value& id,
                                              const delivery& job,
                                              std::uint64_t ticket) const {
  const auto time_limit = settings_.database->statement_timeout();
  const record_key record{.name = table->name(), .id = records::write_id(id)};
  pending_reply<bool> pending;
  actor_->send(
    check_record{.record = record,
                 .job = job.of().name + " " + records::write_id(job.id()),
                 .ticket = ticket,
                 .is_copy = pending.make_reply()});
  // A copy is looked up as well: only its payload tells it from the message of
  // another sender whose records have the same ids.
  const auto look_up = [&](connection& database) {
    return table->look(database, id, job.payload(), settings_.outbox.clock());
  };
  auto found = pool_->try_run(look_up);
  auto state = found ? std::move(*found) : pool_->run(look_up, time_limit);
  const auto is_copy = pending.wait(time_limit);
  if (!is_copy || !*is_copy)
    return is_copy ? std::unexpected(is_copy->error())
                   : no_connection_within(time_limit);
  const bool is_waiting = state == records::state::waiting;
  if (!**is_copy)
    actor_->send(record_checked{
      .record = record, .ticket = ticket, .is_waiting = is_waiting});
  return **is_copy && is_waiting ? records::state::processed : std::move(state);
}

expected<std::uint64_t> outbox_client::republish(const publisher& destination,
                                                 bool keeps_trying) const {
  const auto& outbox = settings_.outbox;
  const auto target = without_recording(destination);
  const auto deadline = std::chrono::steady_clock::now()
                        + outbox.republish_at_most;
  const auto tables = settings_.names->tables();
  std::uint64_t total = 0;
  for (const auto& table : tables | std::views::reverse) {
    if (!outbox.republished.empty()
        && !outbox.republished.contains(table->name()))
      continue;
    const auto time_left = std::chrono::floor<duration>(
      deadline - std::chrono::steady_clock::now());
    const auto sent = run_task(resend_task::for_name(table, target, time_left),
                               keeps_trying);
    if (!sent)
      return sent;
    total += *sent;
    if (keeps_trying && knows_record_age(*table))
      resend_in_background(
        resend_task::for_name(table, target, outbox.republish_at_most), {},
        outbox.resend_after);
  }
  return total;
}

expected<std::uint64_t> outbox_client::run_task(resend_task task,
                                                bool keeps_trying) const {
  const auto& outbox = settings_.outbox;
  const resend_policy policy{outbox};
  std::uint64_t sent = 0;
  for (resend_report report; !report.is_finished;) {
    const auto page = pool_->run([&](connection& database) {
      return task.read(database, outbox.clock());
    });
    if (!page)
      return std::unexpected(page.error());
    report = task.send(*page, policy, outbox.log, stopping_.get_token());
    sent += report.sent;
    actor_->send(mark_records{
      {.table = task.table(), .kind = event::ack, .ids = report.processed}});
    if (report.fatal)
      return std::unexpected(*report.fatal);
    if (!report.trouble)
      continue;
    if (keeps_trying)
      continue_in_background(std::move(task), report);
    else if (policy.on_rejection() == unsent::fail)
      return std::unexpected(*report.trouble);
    else
      outbox.log(
        {.level = log_level::warning,
         .text = "records were not sent again and remain in their table",
         .fields = {{"name", task.table()->name()},
                    {"error", report.trouble->to_string()}}});
    break;
  }
  return sent;
}

void outbox_client::continue_in_background(resend_task task,
                                           const resend_report& report) const {
  for (const auto& id : report.failed)
    resend_in_background(
      resend_task::for_record(task.table(), id, task.destination()),
      report.trouble);
  if (!report.is_finished)
    resend_in_background(std::move(task), report.trouble);
}

void outbox_client::resend_in_background(resend_task task,
                                         std::optional<failure> cause,
                                         duration delay) const {
  actor_->send(
    resend_later{.task = std::make_shared<resend_task>(std::move(task)),
                 .delay = delay,
                 .cause = std::move(cause)});
}

expected<std::uint64_t> outbox_client::prune(time_point before) const {
  const auto prune_all = [&](connection& database) {
    return prune_outbox(database, settings_.database->speaks(),
                        settings_.names->tables(), before);
  };
  return pool_->run(prune_all, settings_.database->statement_timeout());
}

void outbox_client::close() {
  if (!stopping_.request_stop())
    return;
  if (writer_)
    writer_->close();
  // A record whose mark is not written is sent again by the next process.
  pending_reply<void> written;
  actor_->send(close_outbox{written.make_reply()});
  (void)written.wait(close_limit);
  stop_actor(actor_->get());
  actor_->reset();
  pool_->close();
  sender_->close(close_limit);
}

} // namespace inbox::actors
