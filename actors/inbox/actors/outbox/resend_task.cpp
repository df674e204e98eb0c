#include "inbox/actors/outbox/resend_task.hpp"

#include "inbox/actors/service/send_by.hpp"

namespace inbox::actors {

namespace {

/// A resent message passes the service's layers again, the outbox's too.
thread_local const outgoing* message_being_resent = nullptr;

} // namespace

publisher without_recording(publisher destination) {
  return publisher{
    [destination = std::move(destination)](const outgoing& message) {
      const auto* const outer = std::exchange(message_being_resent, &message);
      auto result = send_by(destination, message);
      message_being_resent = outer;
      return result;
    }};
}

/// Layers may have changed the message, and may send others beside it.
bool has_record(const outgoing& message) {
  const auto* const resent = message_being_resent;
  if (!resent || resent->name != message.name)
    return false;
  const auto id = message.headers.find(outbox_id_header);
  return id != message.headers.end()
         && id->second == resent->headers.at(id->first);
}

resend_task resend_task::for_record(shared_records table, value id,
                                    publisher destination) {
  resend_task task{std::move(table), std::move(destination)};
  task.only_ = std::move(id);
  return task;
}

resend_task resend_task::for_name(shared_records table, publisher destination,
                                  duration budget) {
  resend_task task{std::move(table), std::move(destination)};
  task.budget_ = budget;
  return task;
}

expected<record_page> resend_task::read(connection& database,
                                        time_point now) const {
  if (only_)
    return table_->read_one(database, *only_, now);
  // One record is enough to find out whether an outage is over.
  return table_->read_page(database, after_, now, had_outage_ ? 1 : 1000);
}

resend_report resend_task::send(const record_page& page,
                                const resend_policy& policy,
                                const log_sink& log,
                                const std::stop_token& stop) {
  resend_report report;
  for (const auto& record : page.records) {
    if (stop.stop_requested())
      return report;
    if (budget_ <= duration::zero()) {
      log({.level = log_level::warning,
           .text = "ran out of time while resending records; the rest wait for "
                   "the next start, or for a relay",
           .fields = {{"name", table_->name()}}});
      report.is_finished = true;
      return report;
    }
    const auto begun = std::chrono::steady_clock::now();
    had_outage_ = !send_one(record, policy, log, report);
    if (had_outage_)
      return report;
    budget_ -= std::chrono::ceil<duration>(std::chrono::steady_clock::now()
                                           - begun);
    after_ = record.id;
  }
  if (page.last_id)
    after_ = page.last_id;
  report.is_finished = !page.last_id;
  return report;
}

bool resend_task::send_one(const stored_message& record,
                           const resend_policy& policy, const log_sink& log,
                           resend_report& report) const {
  const auto result = record.message.and_then(
    [this](const outgoing& message) { return send_by(destination_, message); });
  switch (policy.verdict(result)) {
    case send_verdict::sent:
      ++report.sent;
      if (policy.marks_when_sent())
        report.processed.push_back(record.id);
      return true;
    case send_verdict::failed:
      report.trouble = result.error();
      report.failed.push_back(record.id);
      return true;
    case send_verdict::rejected:
      reject(record.id, result.error(), policy, log, report);
      return !report.fatal;
    case send_verdict::outage: report.trouble = result.error(); break;
  }
  return false;
}

void resend_task::reject(const value& id, const failure& why,
                         const resend_policy& policy, const log_sink& log,
                         resend_report& report) const {
  const auto record = "the record " + records::write_id(id) + " of \""
                      + table_->name() + "\"";
  if (policy.on_rejection() == unsent::fail) {
    report.fatal = failure{why.code(),
                           record + " cannot be sent again: " + why.message()
                             + "; fix it, drop it with inboxctl outbox drop, "
                               "or change outbox_settings::unsent"}
                     .on_table(table_->of().description.name().qualified());
    return;
  }
  const bool skips = policy.on_rejection() == unsent::skip;
  if (skips)
    report.processed.push_back(id);
  log({.level = log_level::warning,
       .text = record + (skips ? " is skipped" : " waits for the next start"),
       .fields = {{"name", table_->name()}, {"error", why.to_string()}}});
}

} // namespace inbox::actors
