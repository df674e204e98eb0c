#pragma once

#include "inbox/durable/actor_type.hpp"
#include "inbox/durable/stored_actor.hpp"

namespace inbox {

/// Why this process leaves an actor to one with other code.
struct code_wait {
  std::string reason;
  std::optional<time_point> until{}; ///< nothing if the wait has no bound
  /// False if other code with the same fingerprint may be able to go on.
  bool follows_fingerprint = true;
};

/// Decides what a typed actor handles next. A due entry of its agenda comes
/// after the mail that was sent by its time, which may cancel or answer it, and
/// before later mail. Mail without a time counts as earlier.
///
/// An entry is placed once all that mail is in the mailbox. It then waits for
/// no mail that comes later, so a sender's slow clock cannot starve it. The
/// place is stored, which also lets a failure be traced to the entry.
class turn_order {
public:
  /// A message or an entry; neither at the end of the turn.
  struct item {
    const store::stored_message* message = nullptr;
    actor_agenda::entry entry{};

    /// What `mail_progress` knows it by; zero at the end of the turn.
    [[nodiscard]] std::int64_t ordinal() const noexcept;
  };

  /// The type and the actor outlive this.
  turn_order(const detail::actor_type& type, const stored_actor& actor,
             time_point now)
    : type_{type},
      actor_{actor},
      now_{now},
      new_serial_{actor.agenda.next_serial()} {}

  /// Gives the due entries their place, unless some have one already.
  void place_due_entries(mail_progress& progress) const;
  /// Frees that place once its entries have been handled.
  void forget_passed_entries(const actor_agenda& agenda,
                             mail_progress& progress) const;

  /// @param read the number of messages that the turn has handled.
  [[nodiscard]] item next(std::size_t read, const actor_agenda& agenda,
                          const mail_progress& progress) const;
  /// Whether the item gets a turn of its own.
  [[nodiscard]] static bool is_suspect(const item& next,
                                       const mail_progress& progress);

  /// Notes the due entries that this code has no handler for. Mail and the
  /// other entries go on meanwhile. @returns nothing if there are none.
  std::optional<code_wait> leave_unknown(actor_agenda& agenda) const;
  /// When this code has to run the actor again without new mail.
  [[nodiscard]] std::optional<time_point>
  next_due(const actor_agenda& agenda) const;

private:
  [[nodiscard]] actor_agenda::entry first_due(const actor_agenda& agenda) const;
  [[nodiscard]] static bool is_placed(const actor_agenda::entry& entry,
                                      const mail_progress& progress);
  [[nodiscard]] bool is_left_to_others(const agenda_entry& entry) const;
  [[nodiscard]] time_point end_of_wait(const agenda_entry& entry) const;

  const detail::actor_type& type_;
  const stored_actor& actor_;
  time_point now_;
  std::int64_t new_serial_; ///< Entries from here on wait for the next turn.
};

} // namespace inbox
