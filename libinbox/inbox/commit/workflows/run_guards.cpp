#include "inbox/commit/workflows/run_guards.hpp"

#include "inbox/commit/job_channel.hpp"
#include "inbox/store/mail/mailbox.hpp"
#include "inbox/store/workflows/steps.hpp"

namespace inbox {

void make_due_now(write_batch& batch, const pending_write& job) {
  job.end->delay = duration::zero();
  batch.due.push_back(
    {.to = batch.queue.description.name(), .groups = {batch.queue.group()}});
}

expected<store::run_counts> check_rounds(const store::executor& tables,
                                         std::span<const expected_round> runs) {
  std::vector<value> run_ids;
  for (const auto& run : runs)
    run_ids.emplace_back(run.run_id);
  auto counts = store::read_run_counts(tables, run_ids);
  for (const auto& run : runs)
    if (counts && (*counts)[std::string{run.run_id}].round != run.round)
      return std::unexpected(lease_lost_error());
  return counts;
}

void wait_for_mail(write_batch& batch, std::span<const mail_wait> waits,
                   store::run_counts counts, std::vector<value>& records) {
  for (const auto& wait : waits) {
    const auto& stored = counts[std::string{wait.run_id}];
    if (!wait.topic.empty() && stored.last_ordinal > wait.last_ordinal)
      make_due_now(batch, *wait.job);
    else if (stored.awaited_topic != wait.topic)
      store::append_step(wait.run_id,
                         {.name = "mailbox",
                          .kind = step_kind::mailbox,
                          .started_at = batch.now,
                          .result = wait.topic.empty()
                                      ? std::nullopt
                                      : std::optional<std::string>{wait.topic}},
                         records);
  }
}

} // namespace inbox
