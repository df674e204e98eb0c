#pragma once

#include "inbox/commit/job_writes.hpp"
#include "inbox/store/durable/set_aside.hpp"
#include "inbox/store/mail/mailbox.hpp"

namespace inbox {

/// What an actor has made of its messages, beside its new state.
struct mail_output {
  std::vector<store::stored_reply> replies{};
  std::vector<store::aside_message> set_aside{};
  std::optional<std::string> unique_key{}; ///< of the job, for those
  std::vector<shared_write> effects{};
  /// Requests whose stored failure gives way to their new reply.
  std::vector<store::request_address> reopened{};

  void append(mail_output later);
};

/// The part of a workflow's commit that concerns its mail.
struct mail_write {
  std::vector<store::read_message> read{}; ///< without the run id
  mail_output output{};
  /// The keys of answered requests that were never in the mailbox.
  std::vector<std::string> direct_keys{};
};

/// The mail of a job whose row is locked and still held.
struct pending_mail {
  const mail_write* write = nullptr;
  const value* job_id = nullptr;
  std::string_view run_id{};
};

/// Writes the mail of all actors in shared statements.
expected<void> write_mail(write_batch& batch,
                          std::span<const pending_mail> actors);

} // namespace inbox
