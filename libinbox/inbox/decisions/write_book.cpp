#include "inbox/decisions/write_book.hpp"

#include <utility>

namespace inbox {

namespace {

void answer_writes(const std::vector<fenced_write>& writes,
                   const std::optional<failure>& error) {
  for (const auto& write : writes)
    if (write.done)
      write.done(error ? std::unexpected(*error) : expected<void>{});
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

std::optional<instant> write_book::next_due() const {
  return waiting_.size() > set_aside_.size() ? instant{} : groups_.next_due();
}

std::vector<delivery_number> write_book::take(lease_book& leases, instant now,
                                              std::size_t most,
                                              std::vector<checkpoint>& trip) {
  std::vector<delivery_number> gone;
  failures_of_sent_ = 0;
  if (auto retry = groups_.take(now)) {
    failures_of_sent_ = retry->failures;
    std::erase_if(retry->items, [&](delivery_number job) {
      return set_aside_.erase(job) == 0
             || send(waiting_.find(job), leases, now, trip, gone);
    });
    set_aside_.insert(retry->items.begin(), retry->items.end());
    groups_.postpone({.items = std::move(retry->items)}, lock_backoff, now);
    return gone;
  }
  for (auto at = waiting_.begin();
       at != waiting_.end() && sent_.size() < most;) {
    const auto job = at++;
    // Writes bypass the leaseholder's mailbox, and so can overtake a `hold`.
    if (leases.is_ahead(job->first))
      break;
    if (!set_aside_.contains(job->first))
      send(job, leases, now, trip, gone);
  }
  return gone;
}

bool write_book::send(writes_by_job::iterator job, lease_book& leases,
                      instant now, std::vector<checkpoint>& trip,
                      std::vector<delivery_number>& gone) {
  if (!leases.is_held(job->first, now)) {
    if (!leases.contains(job->first))
      gone.push_back(job->first);
    answer_writes(waiting_.extract(job).mapped(), lease_lost_error());
    return true;
  }
  auto fence = leases.take_fence(job->first);
  if (!fence)
    return false;
  fence->writes = joined_writes(job->second);
  trip.push_back(std::move(*fence));
  sent_.insert(waiting_.extract(job));
  return true;
}

void write_book::on_written(const std::vector<settled>& results, instant now) {
  retry_groups<delivery_number>::group skipped{.items = {},
                                               .failures = failures_of_sent_};
  auto blocked = skipped;
  for (const auto& result : results) {
    auto job = sent_.extract(result.delivery);
    if (!job)
      continue;
    const bool is_skipped = result.went == settled::how::held;
    if (!is_skipped && (!result.why || result.why->code() != errc::busy)) {
      answer_writes(job.mapped(), result.went == settled::how::lost
                                    ? lease_lost_error()
                                    : result.why);
      continue;
    }
    auto& later = waiting_[result.delivery];
    later.insert(later.begin(), job.mapped().begin(), job.mapped().end());
    set_aside_.insert(result.delivery);
    (is_skipped ? skipped : blocked).items.push_back(result.delivery);
  }
  groups_.postpone(std::move(skipped), lock_backoff, now);
  groups_.isolate(std::move(blocked), lock_backoff, now);
}

void write_book::fail_waiting(const failure& why) {
  set_aside_.clear();
  groups_ = {};
  for (const auto& [job, writes] : std::exchange(waiting_, {}))
    answer_writes(writes, why);
}

void write_book::fail_all() {
  fail_waiting(lease_lost_error());
  for (const auto& [job, writes] : std::exchange(sent_, {}))
    answer_writes(writes, lease_lost_error());
}

} // namespace inbox
