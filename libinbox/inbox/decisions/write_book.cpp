#include "inbox/decisions/write_book.hpp"

#include <utility>

namespace inbox {

namespace {

void answer_writes(const std::vector<fenced_write>& writes,
                   const std::optional<failure>& error) {
  for (const auto& write : writes)
    if (write.done)
      write.done(error ? tl::make_unexpected(*error) : expected<void>{});
}

std::shared_ptr<const job_writes>
joined_writes(const std::vector<fenced_write>& writes) {
  job_writes joined;
  for (const auto& write : writes)
    joined.all.insert(joined.all.end(), write.writes.all.begin(),
                      write.writes.all.end());
  return std::make_shared<const job_writes>(std::move(joined));
}

} // namespace

void write_book::add(std::vector<fenced_write> writes) {
  for (auto& write : writes)
    waiting_[write.delivery].push_back(std::move(write));
}

std::vector<delivery_number> write_book::take(lease_book& leases, instant now,
                                              std::size_t most,
                                              std::vector<checkpoint>& trip) {
  std::vector<delivery_number> gone;
  for (auto at = waiting_.begin();
       at != waiting_.end() && sent_.size() < most;) {
    const auto job = at++;
    // Writes bypass the leaseholder's mailbox, and so can overtake a `hold`.
    if (leases.is_ahead(job->first))
      break;
    if (!leases.is_held(job->first, now)) {
      if (!leases.contains(job->first))
        gone.push_back(job->first);
      answer_writes(waiting_.extract(job).mapped(), lease_lost_error());
    } else if (auto fence = leases.take_fence(job->first)) {
      fence->writes = joined_writes(job->second);
      trip.push_back(std::move(*fence));
      sent_.insert(waiting_.extract(job));
    }
  }
  return gone;
}

bool write_book::on_written(const std::vector<settled>& results) {
  bool has_skipped = false;
  for (const auto& result : results) {
    auto job = sent_.extract(result.delivery);
    if (job && result.went == settled::how::held) {
      auto& later = waiting_[result.delivery];
      later.insert(later.begin(), job.mapped().begin(), job.mapped().end());
      has_skipped = true;
    } else if (job) {
      answer_writes(job.mapped(), result.went == settled::how::lost
                                    ? lease_lost_error()
                                    : result.why);
    }
  }
  return has_skipped;
}

void write_book::fail_waiting(const failure& why) {
  for (const auto& [job, writes] : std::exchange(waiting_, {}))
    answer_writes(writes, why);
}

void write_book::fail_all() {
  fail_waiting(lease_lost_error());
  for (const auto& [job, writes] : std::exchange(sent_, {}))
    answer_writes(writes, lease_lost_error());
}

} // namespace inbox
