#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "inbox/values/time.hpp"

namespace inbox {

/// Where a workflow's message is.
enum class mail_state : std::uint8_t {
  received,  ///< In the record of a `receive`, until the workflow restarts.
  unread,    ///< In the mailbox.
  set_aside, ///< Kept until an operator sends it again or discards it.
};

/// The state as it is printed.
std::string_view to_string(mail_state state) noexcept;

/// One message of a workflow.
struct mail_item {
  mail_state state = mail_state::unread; ///< Where it is.
  std::string job{};                     ///< Its job's id, as text.
  std::int64_t number = 0; ///< Names a message that is unread or set aside.
  std::string step{};      ///< Names a received one: the name of its `receive`.
  std::string topic{};     ///< Empty if unknown: a `receive` does not store it.
  std::string json{};      ///< Its value.
  std::optional<std::string> message_key{}; ///< The sender's key, if known.
  std::string reason{};                     ///< Why it was set aside.
  std::optional<time_point> at{}; ///< When it came, was received or set aside.
  std::string actor_key{};        ///< Empty unless it is for a durable actor.
};

/// Which messages `admin::mail` lists.
struct mail_options {
  std::uint32_t limit = 50; ///< The most messages of each state; at least 1.
  std::int64_t after = 0;   ///< Lists only messages with a greater number.
  /// Lists only messages that were set aside with this text in their reason.
  std::string error{};
};

/// Messages of a workflow.
struct mail_page {
  /// The last received, the first unread, then the first that were set aside.
  std::vector<mail_item> messages{};
  bool has_more = false; ///< Whether the limit has left messages out.
};

/// Which message `admin::set_aside` takes. Set `number` or `step`.
struct set_aside_options {
  /// An unread message. A negative number is that of a timer or a time-out.
  std::optional<std::int64_t> number{};
  std::optional<std::string> step{}; ///< The `receive` that has the message.
  std::string reason = "set aside by an operator"; ///< Stored with it.
};

/// The messages of a queue that no workflow will read until an operator acts.
struct mail_counts {
  std::uint64_t for_dead_jobs = 0; ///< Unread messages of dead letters.
  std::uint64_t set_aside = 0;     ///< Messages that were set aside.
  /// Unread messages of typed actors that wait for a process with other code.
  std::uint64_t for_other_code = 0;
};

} // namespace inbox
