#include "inbox/decisions/job_history.hpp"

#include "inbox/commit/job_end.hpp"
#include "inbox/decisions/settle.hpp"
#include "inbox/store/jobs/job_marks.hpp"
#include "inbox/store/jobs/jobs.hpp"
#include "inbox/values/text/numbers.hpp"

namespace inbox {

namespace {

constexpr std::uint64_t most_lost_lines = 25;

std::uint64_t last_recorded_attempt(std::string_view history) {
  const auto rest = find_history_line(history, "attempt ").value_or("");
  return leading_number<std::uint64_t>(rest).value_or(0);
}

/// A redrive, a move and a restart count the attempts from 1 again.
std::uint64_t count_lost(std::string_view history, std::uint64_t attempt) {
  const auto recorded = last_recorded_attempt(history);
  return attempt - 1 - (recorded < attempt ? recorded : 0);
}

bool records_failed_attempts(const delivery& job) {
  const auto& jobs = job.of().description;
  const auto history = jobs.position(column_role::history);
  return history && *history < job.columns().size()
         && !jobs.has_custom(event::retry)
         && !jobs.has_custom(event::retry_after);
}

/// The history is read again, because a replacement may have added a line.
class lost_attempts_write final : public job_write {
public:
  explicit lost_attempts_write(const delivery& job)
    : attempt_{job.attempt().value_or(1)},
      noticed_{job.claimed_at()},
      is_evicted_{was_evicted(job)} {}

  write_stage stage() const noexcept override { return write_stage::job_row; }

  expected<void> apply(write_batch& batch,
                       std::span<const pending_write> writes) const override {
    std::vector<value> ids;
    std::vector<value> histories;
    for (const auto& write : writes) {
      const auto found = read_job_history(batch.tables(), *write.id);
      if (!found)
        return std::unexpected(found.error());
      for (const auto& job : *found) {
        ids.push_back(*write.id);
        histories.emplace_back(
          write.as<lost_attempts_write>().extend(store::text_at(job, 0)));
      }
    }
    return store::set_column(batch.tables(), column_role::history, ids,
                             histories);
  }

private:
  std::string extend(std::string history) const {
    const auto lost = count_lost(history, attempt_);
    const auto time = to_rfc3339(noticed_).substr(0, history_time_length - 1);
    if (!history.empty() && !history.ends_with('\n'))
      history += '\n';
    for (auto left = std::min(lost, most_lost_lines); left > 0; --left)
      history += time + "Z attempt " + std::to_string(attempt_ - left)
                 + (is_evicted_ && left == 1
                      ? ": an operator has interrupted it\n"
                      : ": lost: its process died or lost the lease\n");
    while (history.size() > longest_history)
      history.erase(0, history.find('\n') + 1);
    return history;
  }

  std::uint64_t attempt_; ///< the one that follows the lost attempts
  time_point noticed_;
  bool is_evicted_; ///< An operator has ended the last of them.
};

} // namespace

previous_attempt previous_attempt_of(const delivery& job) {
  using enum previous_attempt;
  const auto attempt = job.attempt().value_or(1);
  // The row lock form counts an attempt only with its outcome.
  if (attempt <= 1 || job.of().description.kind() == form::row_lock)
    return settled;
  if (!records_failed_attempts(job))
    return role_text(job, column_role::last_error).empty() ? unknown : settled;
  const auto history = role_text(job, column_role::history);
  return last_recorded_attempt(history) == attempt - 1 ? settled : lost;
}

bool was_evicted(const delivery& job) {
  const auto earlier = static_cast<std::int64_t>(job.attempt().value_or(1)) - 1;
  return role_text(job, column_role::last_error) == eviction_error(earlier);
}

lost_attempts lost_attempts_of(const delivery& job) {
  const auto attempt = job.attempt().value_or(1);
  if (attempt <= 1 || job.of().description.kind() == form::row_lock
      || was_evicted(job))
    return {};
  if (records_failed_attempts(job))
    return {.count = count_lost(role_text(job, column_role::history), attempt)};
  if (previous_attempt_of(job) == previous_attempt::unknown)
    return {.count = attempt - 1, .is_certain = false};
  const auto limit = attempt_limit(job);
  return {.count = limit && attempt + 1 >= *limit ? 1U : 0U,
          .is_certain = false};
}

void record_lost_attempts(settlement& end, const delivery& job) {
  if (previous_attempt_of(job) == previous_attempt::lost
      && !deletes_job(job.of(), end.what))
    add_write(end, std::make_shared<lost_attempts_write>(job));
}

} // namespace inbox
