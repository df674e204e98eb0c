#include "inbox/durable/late_mail.hpp"

#include "inbox/store/durable/actor_messages.hpp"
#include "inbox/store/durable/mail_owner.hpp"
#include "inbox/store/durable/set_aside.hpp"
#include "inbox/store/jobs/jobs.hpp"
#include "inbox/store/mail/mail_batch.hpp"
#include "inbox/store/mail/one_signal.hpp"
#include "inbox/store/mail/queued_mail.hpp"
#include "inbox/table/standard_table.hpp"

namespace inbox {

namespace {

/// @returns whether the receiver is a cancelled actor.
expected<bool> keep_for_restore(const store::executor& tables,
                                const job_signal& mail, time_point sent_at) {
  if (mail.key || !mail.is_message)
    return false;
  const auto job = store::read_job(tables, mail.job);
  if (!job || job->empty()
      || store::text_at(job->front(), 1) != cancelled_reason)
    return job.transform([](const auto&) { return false; });
  return store::lock_mail_owner(tables, mail.job)
    .and_then([&](const store::mail_owner& actor) -> expected<bool> {
      if (actor.is_unfinished)
        return refuse(errc::busy, "its receiver has just been restored");
      if (!actor.is_typed_actor)
        return false;
      const auto transaction = signals_on(tables.database, tables.sql);
      return store::add_message(
               {.transaction = transaction, .queue = *tables.of.queue},
               {.id = mail.job, .run_id = actor.run_id, .is_overdue = true},
               mail, sent_at)
        .transform([](signal_result) { return true; });
    });
}

/// Deletes the copy that was set aside with a notice.
/// @returns whether it existed.
expected<bool> delete_told_copy(const store::executor& tables, const value& job,
                                const std::string& json) {
  for (mail_options page{.limit = 100};;) {
    const auto found = store::read_aside(tables, job, page);
    if (!found || found->empty())
      return found.transform([](const auto&) { return false; });
    for (const auto& stored : *found) {
      const auto& copy = stored.message;
      page.after = copy.number;
      if (copy.json == json && copy.reason.starts_with(store::sender_was_told))
        return store::delete_aside(tables, job, copy.number);
    }
  }
}

/// A receiver that was erased keeps nothing. Its missing row shows that.
/// @param job that receiver's id. @param may_be_told after a restore.
expected<void> keep_failed_message(const store::executor& signals,
                                   const store::actor_message& notice,
                                   const value& job, bool may_be_told,
                                   time_point now) {
  const auto table = notice.failed_field("table");
  const auto queue = standard_queue(notice.failed_field("queue"), {},
                                    table.empty() ? signals.of.name->qualified()
                                                  : table);
  if (notice.name() != store::failed_name || !queue
      || !notice.value.front().contains("value"))
    return {};
  const auto& body = notice.value.front();
  const auto holds = [&body](const char* flag) {
    return body.value(flag, nlohmann::json{}) == true;
  };
  const store::executor tables{signals.database, signals.sql, *queue};
  const store::aside_message copy{
    .topic = store::actor_topic,
    .json = body["value"].dump(),
    .reason = std::string{may_be_told
                            ? store::sender_was_told
                            : "its sender has ended, and was not told: "}
                .append(holds("has_run") ? store::handler_has_run : "")
                .append(notice.failed_field("reason")),
    .origin = holds("has_run") ? store::aside_origin::promise
                               : store::aside_origin::mail};
  const auto is_kept
    = holds("was_refused")
        ? store::read_job(tables, job).transform([&](const auto& found) {
            return !found.empty() || holds("deletes_when_done");
          })
        : delete_told_copy(tables, job, copy.json);
  if (is_kept != true)
    return is_kept.transform([](bool) {});
  return store::set_aside(tables, job, notice.failed_receiver(), copy, now);
}

/// The partition key begins with the id of the job that has sent the mail.
expected<void> end_with_receiver(const store::executor& signals,
                                 const subscription& queue,
                                 const store::batched_signal& mail,
                                 time_point now) {
  const auto request = mail.request.value_or(store::routed_job{});
  const value sender{std::int64_t{
    std::strtoll(request.partition_key.value_or("").c_str(), nullptr, 10)}};
  return keep_for_restore({signals.database, signals.sql, queue}, *mail.signal,
                          mail.sent_at(now))
    .and_then([&](bool is_kept) {
      return keep_failed_message(
        signals, store::actor_message{mail.signal->json}, sender, is_kept, now);
    })
    .and_then([&] { return store::blank_mail(signals, request.place.id); });
}

} // namespace

expected<signal_result> end_late_mail(const store::executor& signals,
                                      const store::batched_signal& mail,
                                      time_point now) {
  const auto moved = mail.signal->key
                       ? std::nullopt
                       : store::find_new_queue(
                         {signals.database, signals.sql, *mail.queue},
                         mail.signal->job);
  if (!moved)
    return std::unexpected(moved.error());
  const auto& queue = *moved ? **moved : *mail.queue;
  const auto transaction = signals_on(signals.database, signals.sql);
  auto sent = *moved ? store::write_to_job(
                {.transaction = transaction, .queue = queue}, *mail.signal,
                mail.sent_at(now))
                     : signal_result::too_late;
  if (sent != signal_result::too_late)
    return sent;
  return end_with_receiver(signals, queue, mail, now).transform([] {
    return signal_result::too_late;
  });
}

} // namespace inbox
