#include "inbox/commit/durable/message_end.hpp"

#include "inbox/commit/durable/permanent_error.hpp"
#include "inbox/commit/follow_up_write.hpp"
#include "inbox/store/durable/replies.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox {

namespace {

using entry_kind = agenda_entry::kind;

bool is_awaited(const reply_target& target) {
  return !target.request_key.empty()
         && (!store::is_own_key(target.request_key)
             || target.sender == store::waiting_caller);
}

/// What a request key gives, and what an asker gets.
expected<std::string> answer_for(const expected<std::string>& outcome,
                                 end_cause cause) {
  if (outcome)
    return outcome;
  if (cause == end_cause::undelivered)
    return store::undelivered_reply({}, outcome.error()).json;
  if (cause == end_cause::failure)
    return refuse(errc::handler_failed,
                  "the message was set aside: " + outcome.error().message());
  return outcome.transform_error(store::as_answer);
}

/// Earlier releases have not named the sender's key.
mail_address address_in(const nlohmann::json& sender) {
  if (sender.is_object())
    return sender.get<mail_address>();
  return {.table = sender.at(0).get<std::string>(),
          .queue = sender.at(1).get<std::string>(),
          .id = sender.at(2).get<std::string>(),
          .key = sender.size() > 3 ? sender[3].get<std::string>() : ""};
}

/// The fields of a `failed_message`. The last four are for a sender that has
/// ended; see `return_notice` and `end_late_mail`.
nlohmann::json failure_notice(const mail_address& receiver,
                              const mail_address& sender,
                              const reply_target& target, const failure& why,
                              end_cause cause, bool has_run) {
  return {{store::failed_name,
           {{"queue", receiver.queue},
            {"key", receiver.key.substr(receiver.queue.size() + 1)},
            {"value", target.message},
            {"reason", to_printable(why.message(), 1000)},
            {"was_refused", cause == end_cause::answer},
            {"refusal_code", why.refusal_code()},
            {"has_run", has_run},
            {"deletes_when_done", receiver.deletes_when_done},
            {"table", receiver.table},
            {"job", receiver.id},
            {"sender_job", sender.id}}}};
}

/// A reply for a sender that has asked, and after an error a call of
/// `on_failed` for one that has sent. An address may have been written by SQL,
/// so a wrong one fails no message.
std::optional<follow_up_job> notice_for(const mail_address& receiver,
                                        const reply_target& target,
                                        const expected<std::string>& outcome,
                                        end_cause cause, bool has_run) try {
  if (!target.sender.is_object() && (outcome || !target.sender.is_array()))
    return std::nullopt;
  const auto sender = address_in(target.sender);
  const bool ends_sender = cause == end_cause::cancel
                           || cause == end_cause::removal;
  if (!receiver.key.starts_with(receiver.queue + "/")
      || (ends_sender && sender.id == receiver.id
          && sender.table == receiver.table))
    return std::nullopt;
  const auto answer = answer_for(outcome, cause);
  auto mail = target.sender.is_array()
                ? valid_or_throw(
                  actor_mail(sender,
                             failure_notice(receiver, sender, target,
                                            outcome.error(), cause, has_run),
                             receiver.id))
                : reply_mail(
                  sender,
                  answer
                    ? nlohmann::json{{"value", nlohmann::json::parse(*answer)}}
                    : error_result(answer.error()),
                  receiver.id);
  valid_or_throw(route_job(mail));
  return mail;
} catch (const std::exception&) {
  return std::nullopt;
}

/// A continuation that fails also fails the promise of the handler that asked.
actor_agenda::entry promise_of(const open_message& message, bool has_failed,
                               const actor_agenda& agenda) {
  const auto& entry = message.entry;
  if (!entry || entry->what == entry_kind::promise)
    return entry;
  return has_failed && entry->promise != 0
           ? agenda.find(entry_kind::promise, agenda.id_of(entry->promise))
           : nullptr;
}

store::aside_origin origin_of(const open_message& message) {
  using enum store::aside_origin;
  if (!message.entry)
    return store::is_delayed_sender(message.sender)
               || message.name() == store::failed_name
             ? internal
             : mail;
  if (message.entry->what == entry_kind::promise)
    return promise;
  return message.entry->what == entry_kind::call ? continuation : timer;
}

/// @param promise that fails with the message; may be null.
store::aside_message copy_of(const open_message& message,
                             const reply_target& target,
                             const actor_agenda::entry& promise, bool is_told) {
  store::aside_message copy{.topic = store::actor_topic,
                            .origin = origin_of(message)};
  if (copy.origin == store::aside_origin::timer)
    copy.timer = message.entry->serial;
  if (copy.origin == store::aside_origin::continuation) {
    copy.json = message.value.dump();
    copy.promise = promise && !is_told ? promise->save() : "";
    return copy;
  }
  auto value = promise ? target.message : message.value;
  if (promise && value.is_null())
    value = {{store::forgotten_name, nullptr}};
  if (!is_told && target.sender.is_structured())
    value[store::sender_field] = target.sender;
  copy.json = message.entry || !message.sender.is_null()
                ? value.dump()
                : std::string{message.json};
  copy.request_key = target.request_key;
  return copy;
}

std::string reason_for(const store::aside_message& copy, const failure& why,
                       end_cause cause, bool is_told) {
  std::string reason{is_told ? store::sender_was_told : ""};
  if (copy.origin == store::aside_origin::promise)
    reason += store::handler_has_run;
  else if (cause == end_cause::answer && !copy.request_key.empty())
    reason += "its sender may have read this refusal: ";
  return reason + why.message();
}

} // namespace

open_message::open_message(std::string_view stored, std::string key,
                           const actor_agenda& agenda)
  : actor_message{stored}, json{stored}, request_key{std::move(key)} {
  if (name() != store::reply_name || !value.front().is_object())
    return;
  auto result = value.front();
  if (const auto& id = result["call"]; id.is_string())
    entry = agenda.find(entry_kind::call, id.get<std::string>());
  result.erase("call");
  if (entry)
    value = entry->with_result(std::move(result));
}

open_message::open_message(actor_agenda::entry due)
  : actor_message{"null"}, entry{std::move(due)} {
  value = entry->due_message();
}

/// The message is needed for `on_failed`, and if no sender reads an error.
reply_target open_message::target() const {
  reply_target target{.request_key = request_key,
                      .message_tag = store::message_tag(name()),
                      .sender = sender};
  if (sender.is_array() || (!sender.is_object() && !is_awaited(target)))
    target.message = value;
  return target;
}

failure erased_receiver() {
  return {errc::job_failed, "the actor was erased before it answered"};
}

message_end end_message(const mail_address& receiver, actor_agenda& agenda,
                        const open_message& message,
                        const expected<std::string>& outcome, end_cause cause,
                        bool may_notify) {
  const auto promise = promise_of(message, !outcome, agenda);
  const auto target = promise ? promise->target : message.target();
  message_end end{.is_awaited = is_awaited(target)};
  if (!target.request_key.empty() && !receiver.key.empty())
    end.reply = {.to = {.actor_key = receiver.key,
                        .request_key = target.request_key,
                        .message_tag = cause == end_cause::undelivered
                                         ? 0
                                         : target.message_tag},
                 .json = answer_for(outcome, cause)};
  if (may_notify)
    end.notice = notice_for(receiver, target, outcome, cause,
                            promise != nullptr);
  // A request key of the sender's own gives it a later answer too.
  const bool is_told = end.notice || (end.reply && !message.is_resent_with_key)
                       || (end.is_awaited
                           && !store::is_own_key(target.request_key));
  if (cause == end_cause::cancel && !is_told)
    return end;
  for (const auto& ended : {message.entry, promise})
    if (ended && !ended->repeats())
      agenda.remove(ended->serial);
  // A refusal is an answer, and is kept only if no sender reads it.
  const bool is_read = cause == end_cause::answer
                       && (is_told || end.is_awaited);
  if (outcome || is_read || cause == end_cause::removal
      || (cause == end_cause::cancel && promise))
    return end;
  auto& copy = end.copy.emplace(copy_of(message, target, promise, is_told));
  copy.reason = reason_for(copy, outcome.error(), cause,
                           is_told || target.sender == store::told_sender);
  if (copy.origin == store::aside_origin::timer)
    agenda.park(*message.entry);
  return end;
}

} // namespace inbox
