#include "inbox/durable/undelivered.hpp"

#include "inbox/commit/follow_up_write.hpp"
#include "inbox/decisions/settle.hpp"
#include "inbox/durable/message_output.hpp"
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
  shared_write notice;
  std::string payload; ///< without the sender, who is thus told once

private:
  expected<void> tell_sender(write_batch& batch,
                             const pending_write& job) const {
    auto done = store::insert_replies(batch.tables(), replies, batch.now);
    if (!done || !notice)
      return done;
    const value text{payload};
    return apply_writes(batch, {{.write = notice.get(), .id = job.id}})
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

/// Adds nothing without a valid address, or if the notice would be too large.
void add_notice(undelivered_message& write, const delivery& request,
                const subscription& actors, job_signal message,
                const failure& why) {
  const store::actor_message sent{message.json};
  if (!sent.sender.is_structured())
    return;
  try {
    message.json = sent.value.dump();
    write.payload = detail::value_or_throw(
      write_signal_request(actors.group(), message));
    const mail_address receiver{.queue = actors.group(),
                                .id = id_text(request.id()),
                                .key = message.key.value_or("")};
    const auto error = sent.sender.is_array()
                         ? tl::make_unexpected(why)
                         : store::undelivered_reply({}, why).json;
    auto added = ack();
    if (auto mail = mail_for_sender(
          {.sender = sent.sender, .message = sent.value}, receiver, error,
          false))
      detail::follow_up_codec::add(added, std::move(*mail));
    write.notice = detail::value_or_throw(
      follow_up_write_for(request, added, false));
  } catch (const std::exception&) {
    write.notice = nullptr;
  }
}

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
  const auto& message = parsed->signal;
  const auto write = std::make_shared<undelivered_message>();
  if (message.message_key)
    write->replies.push_back(
      store::undelivered_reply({.actor_key = message.key.value_or(""),
                                .request_key = *message.message_key},
                               why));
  add_notice(*write, request, *actors, message, why);
  return write->notice || !write->replies.empty() ? write : nullptr;
}

} // namespace inbox
