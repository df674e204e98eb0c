#pragma once

#include <array>
#include <optional>
#include <span>
#include <string>

#include "inbox/values/time.hpp"

namespace inbox {

/// How one try of a typed actor's message has ended.
enum class message_outcome : std::uint8_t {
  handled,
  refused, ///< The handler has returned an error, and the sender gets it.
  retried,
  set_aside,
  repeated, ///< Its request key had a reply already.
};

inline constexpr std::array<std::string_view, 5> message_outcome_names{
  "handled", "refused", "retried", "set_aside", "repeated"};

/// The fields of a `hanging_message`, as views into the turn.
struct running_message {
  std::string_view key{};
  std::int64_t job = 0;
  std::string_view name{};
  std::int64_t number = 0;
  std::string_view request_key{};
};

struct ended_message {
  std::string name{};
  message_outcome outcome = message_outcome::handled;
  std::optional<time_point> sent_at{}; ///< or when a timer was due
};

/// Is told what the typed actors of one queue do. Any thread.
class message_observer {
public:
  message_observer() = default;
  virtual ~message_observer() = default;
  message_observer(const message_observer&) = delete;
  message_observer& operator=(const message_observer&) = delete;

  /// A handler is called. The message stays in place until `on_return`.
  virtual void on_call(const running_message& message) = 0;
  virtual void on_return(const running_message& message) = 0;
  /// A turn has committed.
  virtual void on_commit(const std::string& key,
                         std::span<const ended_message> messages)
    = 0;
};

} // namespace inbox
