#pragma once

// The stored form of a typed actor's message: {"NAME": VALUE}, and optionally
// its sender in a second field.

#include <nlohmann/json.hpp>

#include "inbox/table/subscription.hpp"
#include "inbox/values/headers.hpp"
#include "inbox/workflow/job_signal.hpp"

namespace inbox::store {

inline constexpr auto actor_topic = "call";
/// Stands for the default state.
inline constexpr auto initial_state = "{}";
/// Holds the address of an actor that has `on_failed` as an array, the
/// `mail_address` for a reply, `waiting_caller` or a `delayed_sender`.
inline constexpr auto sender_field = "inbox.from";
/// The sender of a request with a key of its own, who reads the reply.
inline constexpr auto waiting_caller = "caller";
/// The sender of a resent message that was told of its first failure.
inline constexpr auto told_sender = "told";

/// The name of a message that carries the reply to an actor's request.
inline constexpr auto reply_name = "inbox.reply";
/// The name of a `failed_message`.
inline constexpr auto failed_name = "inbox.failed";
/// Stands for a message that its promise has not kept.
inline constexpr auto forgotten_name = "inbox.forgotten";
/// Begins the name of a signal that carries the reply to a workflow's request.
inline constexpr std::string_view reply_signal_prefix = "inbox.reply:";
/// The name of the record that holds an `actor_agenda`.
inline constexpr auto agenda_record = "inbox.timers";
/// The header of a job that an actor has asked. It holds a `mail_address`.
inline constexpr auto reply_header = "inbox-reply-to";
/// The header of an actor's job that has the version of its state.
inline constexpr auto version_header = "inbox-state-version";

/// Zero if the code that wrote the state has declared none.
std::uint32_t state_version(const header_map& headers);

/// The sender of a message of `send_later`.
std::string delayed_sender(std::string_view job_id);
bool is_delayed_sender(const nlohmann::json& sender);

/// Whether mail is of no use once the job that it is for has ended: a reply, a
/// `failed_message`, or a message of `send_later`.
bool ends_with_receiver(const job_signal& mail);

struct actor_message {
  /// @param json may be anything.
  explicit actor_message(std::string_view json);

  /// Empty unless the message has exactly one field beside its sender.
  [[nodiscard]] std::string name() const;
  /// A text field of a `failed_message`; empty for any other message.
  [[nodiscard]] std::string failed_field(const char* field) const;
  /// The unique key of the actor at which that message has failed.
  [[nodiscard]] std::string failed_receiver() const {
    return failed_field("queue") + "/" + failed_field("key");
  }

  nlohmann::json value;  ///< without the sender
  nlohmann::json sender; ///< null if it has none
};

/// Whether a unique key has the form of those of the queue's typed actors.
bool is_actor_key(const subscription& queue, std::string_view unique_key);

/// The key that the program uses. One of another form stays as it is.
std::string_view bare_key(const subscription& queue,
                          std::string_view unique_key);

/// Whether a message is addressed as those to the queue's typed actors are.
/// @param unique_key its receiver's, for a message that has only an id.
bool is_for_actor(const subscription& queue, const job_signal& message,
                  std::string_view unique_key = {});

/// Stands for a message's name, in 30 bits. Zero for an empty name.
std::uint32_t message_tag(std::string_view name);

/// Names `waiting_caller` as the sender of a request that has a key.
void mark_awaited(job_signal& request);
/// Names `told_sender` as the sender of a typed actor's message.
void mark_told(std::string& json);
/// Undoes `mark_awaited`.
void unmark_awaited(std::string& json);

/// The error for a request key that a message with another name has used.
failure key_clash();
bool is_key_clash(const failure& why);

} // namespace inbox::store
