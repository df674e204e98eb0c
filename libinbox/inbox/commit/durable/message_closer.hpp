#pragma once

#include <set>

#include "inbox/commit/durable/message_end.hpp"
#include "inbox/commit/job_writes.hpp"
#include "inbox/store/durable/mail_owner.hpp"

namespace inbox {

/// Ends the messages of a job outside of its turns, and stores what
/// `end_message` decides. The job is locked or deleted, and no worker has it.
class message_closer {
public:
  using work = std::function<expected<void>(message_closer&)>;

  /// Reads a typed actor's agenda, calls `use`, and writes what has changed.
  static expected<void> run(write_batch& batch, store::mail_owner job,
                            const work& use);
  /// For an operator's command. @pre a transaction is open.
  static expected<void> run(const store::executor& tables,
                            store::mail_owner job, const work& use);

  /// Ends an unread or received message, and takes it out of the mailbox unless
  /// it stays for a restore. The caller deletes the record of a received one.
  expected<void> end(const mail_item& message, const failure& why,
                     end_cause cause);
  /// Ends a timer, a call or a promise.
  expected<void> end(actor_agenda::entry due, const failure& why,
                     end_cause cause);
  /// Tells the sender of a message that is deleted, and in no mailbox.
  expected<void> discard(const mail_item& message, const failure& why);
  /// Ends all unread messages and promises of a typed actor.
  expected<void> end_all(const failure& why, end_cause cause);

  actor_agenda agenda;
  /// Keeps the job's key out of the replies; see `store::erased_address`.
  bool is_erased = false;

private:
  message_closer(write_batch& batch, store::mail_owner job);

  [[nodiscard]] expected<void> take_out(mail_item message) const;
  expected<void> add(message_end end);
  expected<void> write_notices();
  expected<void> finish();

  write_batch* batch_;
  store::mail_owner job_;
  mail_address address_;
  std::vector<store::stored_reply> replies_;
  std::set<std::string> answered_; ///< their request keys
  std::vector<follow_up_job> notices_;
};

/// Fails the requests that a job leaves behind when it ends; see
/// `store::request_ender`.
expected<void> end_requests(write_batch& batch, const settlement& end,
                            const std::string& run_id,
                            const std::string& unique_key, bool has_successor);

} // namespace inbox
