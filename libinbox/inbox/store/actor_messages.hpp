#pragma once

// The stored form of a typed actor's message: {"NAME": VALUE}, and optionally
// its sender in a second field.

#include <nlohmann/json.hpp>

#include "inbox/table/subscription.hpp"
#include "inbox/workflow/job_signal.hpp"

namespace inbox::store {

inline constexpr auto actor_topic = "call";
/// Stands for the default state.
inline constexpr auto initial_state = "{}";
/// Holds the address of an actor that has `on_failed`, or `waiting_caller`.
inline constexpr auto sender_field = "inbox.from";
/// The sender of a request with a key of its own, who reads the reply.
inline constexpr auto waiting_caller = "caller";

struct actor_message {
  /// @param json may be anything.
  explicit actor_message(std::string_view json);

  /// Empty unless the message has exactly one field beside its sender.
  [[nodiscard]] std::string name() const;

  nlohmann::json value;  ///< without the sender
  nlohmann::json sender; ///< null if it has none
};

/// Whether a unique key has the form of those of the queue's typed actors.
bool is_actor_key(const subscription& queue, std::string_view unique_key);

/// Whether a message is addressed as those to the queue's typed actors are.
bool is_for_actor(const subscription& queue, const job_signal& message);

/// Stands for a message's name, in 30 bits. Zero for an empty name.
std::uint32_t message_tag(std::string_view name);

/// Names `waiting_caller` as the sender of a request that has a key.
void mark_awaited(job_signal& request);
/// Undoes `mark_awaited`.
void unmark_awaited(std::string& json);

/// The error for a request key that a message with another name has used.
failure key_clash();
bool is_key_clash(const failure& why);

} // namespace inbox::store
