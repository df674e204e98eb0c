#pragma once

#include "inbox/commit/durable/mail_write.hpp"
#include "inbox/durable/direct_turn.hpp"

namespace inbox {

/// The one commit of a typed actor's turn. The actors of a batch share their
/// statements. If the database rejects a turn, only that fact is stored, and
/// the next turn decides what becomes of the messages.
class turn_write final : public job_write {
public:
  [[nodiscard]] write_stage stage() const noexcept override {
    return write_stage::steps;
  }
  [[nodiscard]] bool can_store_rejection() const noexcept override {
    return !result.handled.empty();
  }
  expected<void> apply(write_batch& batch,
                       std::span<const pending_write> writes) const override;

  std::string run_id;
  /// The write is refused if the actor has counted a round since this one.
  std::int64_t stored_round = 0;
  bool counts_round = false;
  mail_progress stored_progress;

  /// Deletes the records of `stored_actor::has_old_records`.
  bool deletes_old_records = false;
  std::optional<store::stored_message> put_back; ///< into the mailbox

  /// Its state, agenda and mail are stored. Empty if no turn has run.
  turn_result result;
  std::optional<std::string> headers;    ///< only with a state
  std::optional<std::string> last_error; ///< while the job goes on running
  std::optional<mail_progress> progress; ///< nothing if it is unchanged

  // These apply if the job is settled with a snooze.
  /// A message with a higher ordinal makes the job due. Without it, none does.
  std::optional<std::int64_t> wakes_after;
  /// If this is set, the snooze becomes an ack with these writes. So no layer
  /// or policy can end an actor, and a rejected turn does not.
  std::shared_ptr<const job_writes> erasure;

  bool raises_priority = false; ///< Any snooze but an idle one does so too.

  /// Is told of `result.ended` after the commit; may be null.
  std::shared_ptr<message_observer> observer;
  std::string actor_key;

  shared_turn direct; ///< null unless it has handled requests directly
  direct_turn::replies direct_replies;
  /// A snooze with this delay keeps the job's due time, which a sender may have
  /// changed. So the mailbox is not read.
  std::optional<duration> idle_delay;
};

} // namespace inbox
