#pragma once

#include <functional>

#include <nlohmann/json.hpp>

#include "inbox/values/error.hpp"
#include "inbox/values/headers.hpp"
#include "inbox/values/time.hpp"

namespace inbox {

/// Who reads the reply to a message.
struct reply_target {
  std::string request_key{};
  std::uint32_t message_tag = 0;
  nlohmann::json sender{};  ///< see `store::sender_field`
  nlohmann::json message{}; ///< see `open_message::target`
};

/// Something that an actor waits for, until a deadline.
struct agenda_entry {
  /// What happens when it is due.
  enum class kind : std::uint8_t {
    timer,   ///< Its message is handled.
    call,    ///< Its continuation gets a time-out.
    promise, ///< Its target gets a time-out.
  };

  kind what = kind::timer;
  std::int64_t serial = 0; ///< from 1; never used again by this actor
  time_point due{};
  nlohmann::json message{}; ///< {"NAME": VALUE}; null for a promise
  /// Since when a process has lacked the handler of the message.
  std::optional<time_point> unknown_since{};

  std::string name{}; ///< of a timer
  duration period{};  ///< zero unless the timer repeats
  time_point tick{};  ///< A repeating timer is due later after a failure.
  std::uint32_t failures = 0;
  std::string error{};

  /// The serial of the promise that fails if the call's continuation does.
  std::int64_t promise = 0;
  reply_target target{}; ///< of a promise
  /// Of the message that has added it. Only a timer's first tick continues it.
  header_map trace{};

  [[nodiscard]] bool repeats() const noexcept {
    return period > duration::zero();
  }
  [[nodiscard]] std::string save() const;
  /// Nothing unless `save` has written the text.
  static std::optional<agenda_entry> read(std::string_view saved);

  /// Empty for a promise.
  [[nodiscard]] std::string message_name() const;
  /// The message that a call's continuation is handled as.
  [[nodiscard]] nlohmann::json with_result(nlohmann::json result) const;
  /// What is handled when it is due: for a call, a time-out.
  [[nodiscard]] nlohmann::json due_message() const;
};

using entry_reader = std::function<void(agenda_entry&)>;

/// Times are in microseconds since 1970, as in the other records.
[[nodiscard]] nlohmann::json write_agenda_entry(const agenda_entry& entry);

/// Reads {"entries": [ENTRY, ...], "last": SERIAL}, and throws if the text is
/// anything else. Unknown fields are ignored.
/// @param on_entry may move from the entry. @returns the last serial.
[[nodiscard]] std::int64_t parse_agenda(std::string_view stored,
                                        const entry_reader& on_entry);

} // namespace inbox
