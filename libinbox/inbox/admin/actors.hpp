#pragma once

// Durable actors as an operator sees them. A key is the one that the program
// uses, without the queue's name.

#include "inbox/admin/mail.hpp"
#include "inbox/values/actor_activity.hpp"
#include "inbox/values/value.hpp"

namespace inbox {

/// What a durable actor is doing.
enum class actor_status : std::uint8_t {
  idle,       ///< It waits for a message or a timer.
  ready,      ///< It has work, and waits for a worker.
  running,    ///< A process has claimed it.
  hanging,    ///< It has a `hanging_message`.
  retrying,   ///< A message or a tick has failed, and is tried again.
  other_code, ///< It waits for a process with another version of the code.
  dead,       ///< It keeps its state and mail until it is redriven.
  removed,    ///< It was cancelled, or has erased itself.
};

/// The status as it is printed.
std::string_view to_string(actor_status status) noexcept;

/// One actor of a list.
struct actor_summary {
  /// `state` has at most so many characters in a list.
  static constexpr std::size_t preview_length = 200;

  std::string key{};                        ///< The actor's key.
  value id{};                               ///< The id of its job.
  actor_status status = actor_status::idle; ///< What it is doing.
  std::string state{};                      ///< Its committed state, as JSON.
  std::uint64_t unread = 0;                 ///< The messages in its mailbox.
  std::optional<time_point> unread_since{}; ///< When the first of them came.
  std::optional<time_point> due{};          ///< Its next timer or retry.
  std::string last_error{};                 ///< Empty unless it is failing.
  std::optional<hanging_message> hanging{}; ///< Set while its status says so.
};

/// Which actors `admin::list_actors` returns.
struct actor_filter {
  std::string prefix{};     ///< of their keys
  std::string after{};      ///< the last key of the previous page
  std::uint32_t limit = 50; ///< up to 1,000
};

/// A timer, or the deadline of an open request or a promise.
struct actor_timer {
  std::string kind{};    ///< "timer", "request" or "promise"
  std::string name{};    ///< of a timer
  std::string message{}; ///< that is handled then, as JSON; empty for a promise
  time_point due{};      ///< when that happens
  duration period{};     ///< zero unless it repeats
  std::uint32_t failures = 0; ///< of its current tick
  std::string error{};        ///< the last of those
};

/// One actor, with its whole state.
struct actor_details : actor_summary {
  std::uint32_t version = 0;         ///< of the state; zero if none is declared
  std::vector<actor_timer> timers{}; ///< the next one first
  mail_page mail{};                  ///< unread, and set aside
};

/// An actor with much mail.
struct busy_actor {
  std::string key{};                 ///< The actor's key.
  std::uint64_t recent_messages = 0; ///< Handled in the last minute.
  std::uint64_t unread = 0;          ///< In its mailbox.
  double oldest_unread_seconds = 0;  ///< The age of the first of those.
};

/// The durable actors of one queue, over all processes.
struct actor_report {
  /// The mail of so many actors is counted, and that of as many new ones.
  static constexpr std::uint32_t sample_size = 10'000;

  std::uint64_t unread = 0;         ///< Messages in mailboxes.
  double oldest_unread_seconds = 0; ///< Zero if there are none.
  bool is_sampled = false;          ///< `unread` is then a lower bound.
  double messages_per_second = 0;   ///< As the processes last reported it.
  /// The five actors with the most recent and unread messages, and the one with
  /// the oldest.
  std::vector<busy_actor> busiest{};
  std::vector<hanging_message> hanging{}; ///< The oldest first.
  std::vector<actor_summary> retrying{};  ///< Up to five with that status.
  /// Those whose process has died. Their last error names the next message.
  std::vector<actor_summary> crashing{};
};

/// The messages of a queue that were set aside for one reason, apart from the
/// ids and numbers in it.
struct message_failure {
  std::string reason{};         ///< of one of them, as in `mail_item`
  std::uint64_t messages = 0;   ///< how many there are
  std::string key{};            ///< of that message's actor; may be empty
  std::string pattern{};        ///< the reason, with "#" for each id and number
  bool is_mixed = false;        ///< whether their reasons differ
  std::int64_t last_number = 0; ///< the greatest of their numbers
  std::uint64_t out_of = 0;     ///< all set-aside messages of the queue
};

/// What `admin::erase` removes. Set `id` or `key`.
struct erase_options {
  value id{}; ///< A job that is no durable actor.
  /// An actor's key, or a unique key. It stands for all jobs that have had it.
  std::optional<std::string> key{};
  bool dry_run = false; ///< Counts the rows, and changes nothing.
  /// How long a running job may take to stop. An actor is not waited for.
  duration wait = std::chrono::seconds{30};
};

/// The rows that `admin::erase` has deleted, or would delete.
struct erase_result {
  std::string actor_key{};     ///< Empty unless they belong to a durable actor.
  std::uint64_t jobs = 0;      ///< Each with its steps and timers.
  std::uint64_t unread = 0;    ///< Messages in their mailboxes.
  std::uint64_t set_aside = 0; ///< Messages that were set aside.
  std::uint64_t replies = 0;   ///< Stored replies to requests.
  std::uint64_t routed = 0;    ///< Jobs of `inbox.signals`, in any state.
};

} // namespace inbox
