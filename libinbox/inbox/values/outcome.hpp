#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

#include "inbox/values/time.hpp"

namespace inbox {

/// What a handler says of a delivery; it decides the row's fate.
class outcome {
public:
  /// What becomes of the row.
  enum class kind : std::uint8_t {
    ack,         ///< Done: the row is deleted or marked.
    retry,       ///< Not done: back into the queue at once.
    retry_after, ///< Not done: back into the queue after `delay()`.
    drop,        ///< Never to be done: finished as `ack` finishes it.
    snooze,      ///< Not yet: back after `delay()`, with the attempts it had.
  };

  /// A retry; for messages, whose elements start empty.
  outcome() noexcept : outcome{kind::retry} {}

  /// @param delay of `retry_after` and `snooze`, clamped to [0, max_delay].
  explicit outcome(kind what, duration delay = {},
                   std::string reason = {}) noexcept
    : what_{what}, delay_{delay}, reason_{std::move(reason)} {}

  /// What becomes of the row.
  kind what() const noexcept { return what_; }
  /// How long the row waits; of `retry_after` and `snooze`.
  duration delay() const noexcept { return delay_; }

  /// Why the row is not done, for the table's `last_error` and `history`; may
  /// be empty.
  const std::string& reason() const noexcept { return reason_; }

  /// What the job returned, for the table's `result` column. Empty unless
  /// `ack_with` made this outcome.
  std::string_view result() const noexcept {
    return what_ == kind::ack ? std::string_view{reason_} : std::string_view{};
  }

  friend bool operator==(const outcome&, const outcome&) = default;

  /// Lets an outcome cross nodes as a message.
  template <class Inspector>
  friend auto inspect(Inspector& f, outcome& o) {
    return inspect_fields(f, "inbox::outcome", o.what_, o.delay_, o.reason_);
  }

private:
  kind what_;
  duration delay_;
  /// An ack has no reason and keeps its result here, so that outcomes have the
  /// same wire format on nodes of every release.
  std::string reason_;
};

/// The row is done: it is deleted, or marked.
inline outcome ack() noexcept {
  return outcome{outcome::kind::ack};
}
/// The job is done, and this is its result: UTF-8 text, usually JSON. It is
/// stored if the table has a `result` column.
inline outcome ack_with(std::string result) noexcept {
  return outcome{outcome::kind::ack, {}, std::move(result)};
}
namespace detail {
/// No result that can be stored begins with a NUL.
inline constexpr std::string_view lost_result_mark{"\0lost: ", 7};
} // namespace detail
/// The job is done, and its result cannot be passed on. Its error says why.
inline outcome ack_without_result(std::string_view why) {
  return ack_with(std::string{detail::lost_result_mark}.append(why));
}
/// The row is not done, and comes back at once.
inline outcome retry(std::string reason = {}) noexcept {
  return outcome{outcome::kind::retry, {}, std::move(reason)};
}
/// @param delay clamped to [0, max_delay].
inline outcome retry_after(duration delay, std::string reason = {}) noexcept {
  return outcome{outcome::kind::retry_after, delay, std::move(reason)};
}
/// The row is to wait, and nothing has failed: it comes back after `delay` with
/// the attempts that it had, so that no cap ends it however often it waits.
/// @param delay clamped to [0, max_delay].
inline outcome snooze(duration delay, std::string reason = {}) noexcept {
  return outcome{outcome::kind::snooze, delay, std::move(reason)};
}
/// The row will never be done: it ends as `ack` ends it.
inline outcome drop(std::string reason = {}) noexcept {
  return outcome{outcome::kind::drop, {}, std::move(reason)};
}

} // namespace inbox
