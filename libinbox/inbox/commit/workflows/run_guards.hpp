#pragma once

// What the commits of workflows and of typed actors check while their rows are
// locked.

#include "inbox/commit/job_writes.hpp"
#include "inbox/statements/trip.hpp"
#include "inbox/store/mail/mailbox.hpp"

namespace inbox {

inline bool is_snoozed(const pending_write& job) {
  return job.end != nullptr && job.end->what == event::snooze;
}

/// Ends the snooze of a job that is about to be settled.
void make_due_now(write_batch& batch, const pending_write& job);

struct expected_round {
  std::string_view run_id;
  std::int64_t round = 0;
};

/// A restart resets the job's attempts, so a later claim can take the same
/// token as an attempt that has lost its lease. The round never repeats.
/// @returns `lease_lost_error` if a run is in another round.
expected<store::run_counts> check_rounds(const store::executor& tables,
                                         std::span<const expected_round> runs);

/// A snoozed job that waits for a message with a higher ordinal.
struct mail_wait {
  const pending_write* job = nullptr;
  std::string_view run_id;
  std::string_view topic; ///< empty for a pause that no message may end
  std::int64_t last_ordinal = 0;
};

/// A sender either has counted its message by now, and the job is due at once,
/// or it will find the awaited topic and wake the job.
/// @param records receives what `store::overwrite_steps` has to write.
void wait_for_mail(write_batch& batch, std::span<const mail_wait> waits,
                   store::run_counts counts, std::vector<value>& records);

} // namespace inbox
