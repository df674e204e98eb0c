#include "inbox/durable/undelivered.hpp"

#include "inbox/commit/durable/message_end.hpp"
#include "inbox/commit/follow_up_write.hpp"
#include "inbox/decisions/settle.hpp"
#include "inbox/store/durable/replies.hpp"
#include "inbox/store/durable/set_aside.hpp"
#include "inbox/store/jobs/jobs.hpp"
#include "inbox/store/lock_waits.hpp"
#include "inbox/store/mail/signal_request.hpp"
#include "inbox/table/standard_table.hpp"

namespace inbox {

namespace {

class undelivered_message final : public job_write {
public:
  [[nodiscard]] write_stage stage() const noexcept override {
    return write_stage::follow_ups;
  }

  /// The job becomes a dead letter also if its sender cannot be told.
  expected<void> apply(write_batch& batch,
                       std::span<const pending_write> writes) const override {
    for (const auto& job : writes) {
      if (job.end->what != event::dead_letter)
        continue;
      const auto tell = [&] {
        return job.as<undelivered_message>().tell_sender(batch, job);
      };
      if (auto told = batch.is_last_try
                        ? store::write_optional(batch.database, tell)
                            .map([](const auto&) {})
                        : tell();
          !told)
        return told;
    }
    return {};
  }

  std::vector<store::stored_reply> replies;
  follow_up_write notice;
  std::string payload; ///< without the sender; empty unless that is told

private:
  expected<void> tell_sender(write_batch& batch,
                             const pending_write& job) const {
    auto done = store::insert_replies(batch.tables(), replies, batch.now);
    if (!done || payload.empty())
      return done;
    const value text{payload};
    return apply_writes(batch, {{.write = &notice, .id = job.id}})
      .and_then([&] {
        return store::set_column(batch.tables(), column_role::payload,
                                 {job.id, 1}, {&text, 1});
      })
      .map([&job] {
        job.end->error = error_text(std::string{store::sender_was_told}
                                    + job.end->error);
      });
  }
};

/// Deletes the copy that was set aside with a notice. @returns whether it
/// existed.
expected<bool> delete_told_copy(const store::executor& tables, const value& job,
                                const std::string& json) {
  for (mail_options page{.limit = 100};;) {
    const auto found = store::read_aside(tables, job, page);
    if (!found || found->empty())
      return found.map([](const auto&) { return false; });
    for (const auto& stored : *found) {
      const auto& copy = stored.message;
      page.after = copy.number;
      if (copy.json == json && copy.reason.starts_with(store::sender_was_told))
        return store::delete_aside(tables, job, copy.number);
    }
  }
}

} // namespace

/// A receiver that was erased keeps nothing.
expected<void> keep_unreported(const store::executor& tables,
                               const job_signal& notice,
                               std::string_view job_id, time_point now) {
  const store::actor_message message{notice.json};
  const auto table = message.failed_field("table");
  const auto queue = standard_queue(message.failed_field("queue"), {},
                                    table.empty() ? tables.of.name->qualified()
                                                  : table);
  if (message.name() != store::failed_name || !queue
      || !message.value.front().contains("value"))
    return {};
  const auto& body = message.value.front();
  const store::executor receivers{tables.database, tables.sql, *queue};
  const value job{
    std::int64_t{std::strtoll(std::string{job_id}.c_str(), nullptr, 10)}};
  const store::aside_message copy{
    .topic = store::actor_topic,
    .json = body["value"].dump(),
    .reason = "its sender has ended, and was not told: "
              + message.failed_field("reason"),
    .origin = store::aside_origin::mail};
  const auto is_kept
    = body.value("was_refused", nlohmann::json{}) == true
        ? store::read_job(receivers, job).map([](const auto& found) {
            return !found.empty();
          })
        : delete_told_copy(receivers, job, copy.json);
  if (is_kept != true)
    return is_kept.map([](bool) {});
  return store::set_aside(receivers, job, message.failed_receiver(), copy, now);
}

shared_write undelivered_write(const delivery& request, const failure& why) {
  const auto parsed = parse_signal_request(request.payload());
  const auto actors = parsed.and_then([&request](const signal_request& read) {
    return standard_queue(read.queue, {},
                          request.of().description.name().qualified());
  });
  // After a clash, the key's reply is that of the first message.
  if (!actors || !store::is_for_actor(*actors, parsed->signal)
      || store::is_key_clash(why))
    return nullptr;
  auto message = parsed->signal;
  actor_agenda none;
  auto end = end_message({.table = actors->description.name().qualified(),
                          .queue = actors->group(),
                          .id = id_text(request.id()),
                          .key = message.key.value_or("")},
                         none,
                         {message.json, message.message_key.value_or(""), none},
                         tl::make_unexpected(why), end_cause::undelivered);
  const auto write = std::make_shared<undelivered_message>();
  if (end.reply)
    write->replies.push_back(std::move(*end.reply));
  if (auto row = end.notice ? route_job(std::move(*end.notice))
                            : refuse(errc::no_route, ""))
    write->notice.rows.push_back(std::move(*row));
  if (end.copy && end.copy->reason.starts_with(store::sender_was_told)) {
    message.json = end.copy->json;
    write->payload
      = write_signal_request(actors->group(), message).value_or("");
  }
  return end.reply || end.notice ? write : nullptr;
}

} // namespace inbox
