#pragma once

#include <span>

#include "inbox/store/mail/mailbox.hpp"

namespace inbox {

/// How far a typed actor has come with its mail. It is the value of the record
/// in which the actor waits, and earlier releases read only `last`.
struct mail_progress {
  /// What follows each rejected commit of one message, in turn.
  enum class remedy : std::uint8_t {
    run,          ///< Its handler runs.
    fail,         ///< It fails.
    fail_quietly, ///< It fails without a notice, which may be what is rejected.
  };

  /// What has happened to the message or agenda entry that is handled next.
  struct first_message {
    std::int64_t ordinal = 0;     ///< An entry has its serial, negated.
    std::uint32_t tries = 0;      ///< calls of its handler
    std::uint32_t rejections = 0; ///< of its commit
    std::string rejection{};      ///< the database's last error
    /// Of its wait for other code, in microseconds since 1970.
    std::int64_t waits_since = 0;
    std::int64_t last_chance_until = 0;
    /// Stands for the ordinal of a request that has failed in a direct turn.
    std::string request_key{};

    [[nodiscard]] remedy next() const noexcept {
      return static_cast<remedy>(rejections % 3);
    }
  };

  /// No unread message has this ordinal or a lower one.
  std::int64_t last = 0;
  first_message first{};
  /// Each message up to this ordinal gets a turn of its own, because one of
  /// them has killed a process or had its commit rejected.
  std::int64_t alone_through = 0;
  bool follows_crash = false; ///< which of the two it was
  /// The agenda entries that are due by this time come before the messages
  /// after `due_after`. Zero if none is due.
  std::int64_t due_by = 0;
  std::int64_t due_after = 0;
  bool are_due_alone = false; ///< As `alone_through`, for those entries.
  /// This job has only had queries, refusals and obsolete messages.
  bool is_unstarted = false;
  /// Unknown messages with this `message_tag`, up to that ordinal, have waited
  /// in vain already.
  std::uint32_t expired_name = 0;
  std::int64_t expired_through = 0;

  /// Notes that the database has rejected the commit of a turn.
  /// @param handled its messages and entries, at least one.
  /// @returns how long the actor pauses.
  duration on_rejected(std::span<const std::int64_t> handled,
                       const failure& why);

  /// Whether `last` is all that matters.
  [[nodiscard]] bool is_plain() const noexcept;

  [[nodiscard]] std::string save() const;
  /// What `save` has written; the start of the mailbox for anything else.
  static mail_progress read(std::string_view json);
};

} // namespace inbox
