#include "inbox/commit/durable/undelivered.hpp"

#include "inbox/commit/durable/message_end.hpp"
#include "inbox/commit/follow_up_write.hpp"
#include "inbox/store/durable/replies.hpp"
#include "inbox/store/durable/set_aside.hpp"
#include "inbox/store/jobs/jobs.hpp"
#include "inbox/store/lock_waits.hpp"
#include "inbox/store/mail/queued_mail.hpp"
#include "inbox/store/mail/signal_request.hpp"
#include "inbox/table/standard_table.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox {

namespace {

/// Keeps the message for a redrive, without the sender that has been told.
expected<void> keep_as_told(write_batch& batch, const pending_write& job,
                            signal_request request, std::string json) {
  constexpr std::size_t longest_reason = 900; // errors have 1,000 bytes
  store::mark_told(request.signal.json = std::move(json));
  return write_signal_request(request.queue, request.signal)
    .and_then([&](std::string payload) {
      const value text{std::move(payload)};
      return store::set_column(batch.tables(), column_role::payload,
                               {job.id, 1}, {&text, 1});
    })
    .transform([&job] {
      job.end->error = std::string{store::sender_was_told}
                       + to_printable(job.end->error, longest_reason);
    });
}

expected<void> tell_sender(write_batch& batch, const pending_write& job,
                           std::string_view payload) {
  const auto table = batch.queue.description.name().qualified();
  const auto request = parse_signal_request(payload);
  const auto actors = request.and_then([&table](const signal_request& read) {
    return standard_queue(read.queue, {}, table);
  });
  const failure why{errc::job_failed, job.end->error};
  // After a clash, the key's reply is that of the first message.
  if (!actors || !store::is_for_actor(*actors, request->signal)
      || store::is_key_clash(why))
    return {};
  const auto& message = request->signal;
  actor_agenda none;
  auto end = end_message({.table = table,
                          .queue = actors->group(),
                          .id = id_text(*job.id),
                          .key = message.key.value_or("")},
                         none,
                         {message.json, message.message_key.value_or(""), none},
                         std::unexpected(why), end_cause::undelivered);
  auto done = end.reply ? store::insert_replies(batch.tables(),
                                                {&*end.reply, 1}, batch.now)
                        : expected<void>{};
  follow_up_write notice;
  if (auto row = end.notice ? route_job(std::move(*end.notice))
                            : refuse(errc::no_route, ""))
    notice.rows.push_back(std::move(*row));
  if (done && !notice.rows.empty())
    done = apply_writes(batch, {{.write = &notice, .id = job.id}});
  // A cancelled job is known by its exact error, and is never redriven.
  if (!done || job.end->what != event::dead_letter || !end.copy
      || !(end.reply || end.notice)
      || !end.copy->reason.starts_with(store::sender_was_told))
    return done;
  return keep_as_told(batch, job, *request, std::move(end.copy->json));
}

class undelivered_message final : public outside_write {
public:
  /// The job ends also if its sender cannot be told.
  expected<void> apply(write_batch& batch,
                       std::span<const pending_write> writes) const override {
    for (const auto& job : writes) {
      if (comes_back(job.end->what))
        continue;
      const auto tell = [&] {
        return store::lock_undelivered(batch.tables(), *job.id)
          .and_then([&](const std::string& payload) {
            return tell_sender(batch, job, payload);
          });
      };
      if (auto told = batch.is_last_try
                        ? store::write_optional(batch.database, tell)
                            .transform([](const auto&) {})
                        : tell();
          !told)
        return told;
    }
    return {};
  }
};

} // namespace

shared_write undelivered_write() {
  return std::make_shared<undelivered_message>();
}

} // namespace inbox
