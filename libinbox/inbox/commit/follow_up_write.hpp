#pragma once

#include <atomic>

#include "inbox/commit/follow_ups.hpp"
#include "inbox/commit/job_writes.hpp"
#include "inbox/commit/message_routes.hpp"
#include "inbox/delivery/delivery.hpp"

namespace inbox {

/// A write of what a job causes outside its own run. It is applied last.
struct outside_write : job_write {
  write_stage stage() const noexcept final { return write_stage::follow_ups; }
};

/// Inserts jobs and outbox records with a settlement or a checkpoint, and wakes
/// their queues. The rows of all jobs in a transaction share statements, and
/// keep their order within each table.
class follow_up_write final : public outside_write {
public:
  expected<void> apply(write_batch& batch,
                       std::span<const pending_write> writes) const override;

  std::vector<routed_row> rows;
  /// One of the rows takes over the unique key of the job that ends.
  bool takes_unique_key = false;

private:
  /// Only the first try delivers mail at once, so that a receiver's trouble
  /// fails a sender's commit once at most.
  mutable std::atomic<bool> was_tried_{false};
};

/// @returns an error if the table's name is not valid.
expected<routed_row> route_job(follow_up_job job);

/// The write for an outcome's follow-ups. It runs no user code and does no I/O.
/// @pre `answer.has_follow_ups()`, and they have passed the publish layers.
/// @returns `errc::handler_failed` if one of them cannot become a row.
expected<shared_write> follow_up_write_for(const delivery& job,
                                           const outcome& answer,
                                           bool ends_job = true);

} // namespace inbox
