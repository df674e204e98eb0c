#pragma once

// How a message ends: who learns of it, what its request key gives from then
// on, and whether an operator finds it. No other code decides that. No I/O.

#include "inbox/commit/durable/actor_agenda.hpp"
#include "inbox/commit/durable/actor_mail.hpp"
#include "inbox/store/durable/set_aside.hpp"

namespace inbox {

/// A message that has not ended. A reply or a time-out has become the
/// continuation of its call, and a promise stands for the message that made it.
struct open_message : store::actor_message {
  /// @param stored as it was sent; outlives this.
  /// @param key its request key; may be empty.
  open_message(std::string_view stored, std::string key,
               const actor_agenda& agenda);
  explicit open_message(actor_agenda::entry due);

  /// What its promise has to remember.
  [[nodiscard]] reply_target target() const;

  std::string_view json{};
  std::string request_key{};
  actor_agenda::entry entry{};    ///< that ends with it; may be null
  bool is_resent_with_key = true; ///< Only a typed actor's message is.
};

/// Why a message ends.
enum class end_cause : std::uint8_t {
  answer,      ///< A handler has replied or refused, or a promise has expired.
  failure,     ///< A turn or an operator sets it aside.
  undelivered, ///< It has not reached the mailbox.
  cancel,      ///< Its actor is cancelled, and may be restored.
  removal,     ///< It is deleted, alone or with its receiver.
};

/// The writes that follow from a message's end, beside those of the agenda.
struct message_end {
  std::optional<store::stored_reply> reply{}; ///< under its request key
  std::optional<follow_up_job> notice{};      ///< for an actor or a workflow
  /// What is set aside. It keeps its sender only if that is not told.
  std::optional<store::aside_message> copy{};
  bool is_awaited = false; ///< A program waits for `reply`.
};

/// The answer to what is open when its actor is erased.
failure erased_receiver();

/// Ends a message, and takes its timer, call or promise off the agenda. After a
/// cancel, only those end for good whose senders get no second answer.
/// @param receiver with the id of the job that adds the notice.
/// @param may_notify false if the database has rejected the notice.
[[nodiscard]] message_end end_message(const mail_address& receiver,
                                      actor_agenda& agenda,
                                      const open_message& message,
                                      const expected<std::string>& outcome,
                                      end_cause cause, bool may_notify = true);

} // namespace inbox
