#include "inbox/workflow/run_guards.hpp"

#include "inbox/store/mailbox.hpp"
#include "inbox/store/steps.hpp"
#include "inbox/workflow/job_channel.hpp"

namespace inbox {

void make_due_now(write_batch& batch, const pending_write& job) {
  job.end->delay = duration::zero();
  batch.due.push_back(
    {.to = batch.queue.description.name(), .groups = {batch.queue.group()}});
}

expected<void> check_rounds(const store::executor& tables,
                            std::span<const expected_round> runs) {
  std::vector<value> run_ids;
  for (const auto& run : runs)
    run_ids.emplace_back(run.run_id);
  return store::read_rounds(tables, run_ids)
    .and_then(
      [runs](std::map<std::string, std::int64_t> stored) -> expected<void> {
        for (const auto& run : runs)
          if (stored[std::string{run.run_id}] != run.round)
            return tl::make_unexpected(lease_lost_error());
        return {};
      });
}

expected<void> wait_for_mail(write_batch& batch,
                             std::span<const mail_wait> waits,
                             std::vector<value>& records) {
  std::vector<value> run_ids;
  for (const auto& wait : waits)
    run_ids.emplace_back(wait.run_id);
  return store::read_last_ordinals(batch.tables(), run_ids)
    .map([&](std::map<std::string, std::int64_t> last) {
      for (const auto& wait : waits)
        if (last[std::string{wait.run_id}] > wait.last_ordinal)
          make_due_now(batch, *wait.job);
        else
          store::append_step(wait.run_id,
                             {.name = "mailbox",
                              .kind = step_kind::mailbox,
                              .started_at = batch.now,
                              .result = std::string{wait.topic}},
                             records);
    });
}

} // namespace inbox
