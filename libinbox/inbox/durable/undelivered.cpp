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

} // namespace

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
    store::mark_told(message.json = end.copy->json);
    write->payload
      = write_signal_request(actors->group(), message).value_or("");
  }
  return end.reply || end.notice ? write : nullptr;
}

} // namespace inbox
