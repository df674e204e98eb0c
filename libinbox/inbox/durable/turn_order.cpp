#include "inbox/durable/turn_order.hpp"

#include "inbox/values/utf8.hpp"

namespace inbox {

std::int64_t turn_order::item::ordinal() const noexcept {
  if (message != nullptr)
    return message->ordinal;
  return entry ? -entry->serial : 0;
}

void turn_order::place_due_entries(mail_progress& progress) const {
  forget_passed_entries(actor_.agenda, progress);
  const auto due_by = std::min(now_, actor_.mail.complete_until);
  if (progress.due_by > 0
      || next_due(actor_.agenda).value_or(time_point::max()) > due_by)
    return;
  progress.due_by = due_by.time_since_epoch().count();
  progress.due_after = std::max(
    actor_.last_ordinal,
    actor_.messages.empty() ? 0 : actor_.messages.back().ordinal);
}

void turn_order::forget_passed_entries(const actor_agenda& agenda,
                                       mail_progress& progress) const {
  if (is_placed(first_due(agenda), progress))
    return;
  progress.due_by = 0;
  progress.due_after = 0;
  progress.are_due_alone = false;
}

turn_order::item turn_order::next(std::size_t read, const actor_agenda& agenda,
                                  const mail_progress& progress) const {
  const auto* mail = read < actor_.messages.size() ? &actor_.messages[read]
                                                   : nullptr;
  auto due = first_due(agenda);
  if (!due)
    return {.message = mail};
  const bool has_place = is_placed(due, progress);
  const bool is_mail_first = mail == nullptr
                               ? actor_.has_more
                                   && progress.last < progress.due_after
                               : mail->stamp.sent_at <= due->due
                                   && (!has_place
                                       || mail->ordinal <= progress.due_after);
  if (is_mail_first)
    return {.message = mail};
  return {.entry = has_place ? std::move(due) : nullptr};
}

bool turn_order::is_suspect(const item& next, const mail_progress& progress) {
  return next.message != nullptr
           ? next.message->ordinal <= progress.alone_through
           : progress.are_due_alone;
}

actor_agenda::entry turn_order::first_due(const actor_agenda& agenda) const {
  return agenda.first([this](const agenda_entry& entry) {
    return entry.due <= now_ && entry.serial < new_serial_
           && !is_left_to_others(entry);
  });
}

bool turn_order::is_placed(const actor_agenda::entry& entry,
                           const mail_progress& progress) {
  return entry && entry->due <= time_point{duration{progress.due_by}};
}

std::optional<code_wait> turn_order::leave_unknown(actor_agenda& agenda) const {
  std::optional<code_wait> wait;
  auto until = next_due(agenda).value_or(time_point::max());
  for (const auto& entry :
       agenda.all([this](const auto& one) { return is_left_to_others(one); })) {
    auto noted = *entry;
    noted.unknown_since = entry->unknown_since.value_or(now_);
    until = std::min(until, end_of_wait(noted));
    wait = {.reason = "the actor takes no message named \""
                      + to_printable(entry->message_name(), 60) + "\""};
    if (!entry->unknown_since)
      agenda.replace(std::move(noted));
  }
  if (wait && until != time_point::max())
    wait->until = until;
  return wait;
}

std::optional<time_point>
turn_order::next_due(const actor_agenda& agenda) const {
  const auto entry = agenda.first([this](const auto& one) {
    return actor_.is_direct || !is_left_to_others(one);
  });
  return entry ? std::optional{entry->due} : std::nullopt;
}

bool turn_order::is_left_to_others(const agenda_entry& entry) const {
  return entry.due <= now_ && entry.what != agenda_entry::kind::promise
         && type_.find(entry.message_name()) == nullptr
         && now_ < end_of_wait(entry);
}

/// A repeating timer is never set aside.
time_point turn_order::end_of_wait(const agenda_entry& entry) const {
  if (entry.repeats() || !entry.unknown_since)
    return time_point::max();
  return after_delay(*entry.unknown_since,
                     type_.behavior().limits.wait_for_code);
}

} // namespace inbox
