#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>

#include "inbox/values/time.hpp"

namespace inbox {

template <class Job>
class job_queue; // "inbox/job_queue.hpp"
template <class State, class... Messages>
class durable;      // "inbox/durable.hpp"
struct job_options; // "inbox/job_queue.hpp"
struct outgoing;    // "inbox/values/outgoing.hpp"
template <class T>
struct output_of;                   // "inbox/json.hpp"
enum class encoding : std::uint8_t; // "inbox/delivery/publisher.hpp"

namespace detail {
struct follow_up_codec;
} // namespace detail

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
  kind what() const noexcept { return is_packed() ? packed_kind() : what_; }
  /// How long the row waits; of `retry_after` and `snooze`.
  duration delay() const noexcept { return is_packed() ? duration{} : delay_; }

  /// Why the row is not done, for the table's `last_error` and `history`; may
  /// be empty.
  const std::string& reason() const noexcept {
    return is_packed() ? packed_reason() : reason_;
  }

  /// What the job returned, for the table's `result` column. Empty unless
  /// `ack_with` made this outcome.
  std::string_view result() const noexcept {
    if (is_packed())
      return packed_result();
    return what_ == kind::ack ? std::string_view{reason_} : std::string_view{};
  }

  /// Adds a follow-up job, which commits with this ack or not at all:
  ///
  ///   return inbox::ack().then(labels, label{7}, {.delay = 5min});
  ///
  /// The attempt fails, as after an exception, if this outcome is not an ack,
  /// or if a follow-up cannot be encoded or has no route.
  /// @param queue is in the database of the job that ends.
  template <class Job, class Options = job_options>
  outcome& then(const job_queue<Job>& queue,
                const std::type_identity_t<Job>& job,
                const Options& options = {}) & {
    queue.add_follow_up(*this, job, options);
    return *this;
  }
  /// Adds a follow-up job to a temporary.
  template <class Job, class Options = job_options>
  [[nodiscard]] outcome then(const job_queue<Job>& queue,
                             const std::type_identity_t<Job>& job,
                             const Options& options = {}) && {
    return std::move(then(queue, job, options));
  }

  /// Adds a message for a durable actor in the same database, which commits
  /// with this ack or not at all, and starts the actor if need be.
  template <class Message, class State, class... Messages>
  outcome& then(const durable<State, Messages...>& actors, std::string_view key,
                const Message& message) & {
    actors.add_follow_up(*this, key, message);
    return *this;
  }
  /// Adds a message for a durable actor to a temporary.
  template <class Message, class State, class... Messages>
  [[nodiscard]] outcome then(const durable<State, Messages...>& actors,
                             std::string_view key, const Message& message) && {
    return std::move(then(actors, key, message));
  }

  /// Adds a message, which commits with this ack or not at all. After the
  /// service's publish layers, it becomes a record of the outbox that tracks
  /// its name, or else a job in the table that its route leads to.
  outcome& then(const outgoing& message) &;
  /// Adds a message to a temporary.
  [[nodiscard]] outcome then(const outgoing& message) && {
    return std::move(then(message));
  }

  /// Adds a value of a `published` type as a message, in JSON by default.
  template <class T, class = decltype(inbox_message(std::type_identity<T>{}))>
  outcome& then(const T& message, encoding format = {}) & {
    const auto written = output_of<T>::write(message, format);
    return written ? then(*written) : fail(written.error().message());
  }
  /// Adds a value of a `published` type to a temporary.
  template <class T, class = decltype(inbox_message(std::type_identity<T>{}))>
  [[nodiscard]] outcome then(const T& message, encoding format = {}) && {
    return std::move(then(message, format));
  }

  /// Whether `then` was called on this outcome.
  bool has_follow_ups() const noexcept { return is_packed(); }

  friend bool operator==(const outcome&, const outcome&) = default;

  /// Lets an outcome cross nodes as a message.
  template <class Inspector>
  friend auto inspect(Inspector& f, outcome& o) {
    return inspect_fields(f, "inbox::outcome", o.what_, o.delay_, o.reason_);
  }

private:
  friend struct detail::follow_up_codec;

  // An outcome with follow-ups is stored and sent as a delayed retry, with its
  // content in the reason. A service of an older release therefore retries the
  // job, and never acks it alone. The odd delay marks it, because the text of a
  // reason may come from outside. See "inbox/commit/follow_ups.cpp".
  static constexpr duration packed_delay{10'000'019};

  bool is_packed() const noexcept {
    return delay_ == packed_delay && has_packed_reason();
  }
  bool has_packed_reason() const noexcept;
  kind packed_kind() const noexcept;
  const std::string& packed_reason() const noexcept;
  std::string_view packed_result() const noexcept;
  outcome& fail(std::string_view why);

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
