#include "inbox/decisions/expiry.hpp"

#include <algorithm>

#include "inbox/commit/job_writes.hpp"
#include "inbox/decisions/job_history.hpp"
#include "inbox/store/jobs/job_marks.hpp"
#include "inbox/store/jobs/jobs.hpp"

namespace inbox {

namespace {

using optional_expiry = std::optional<time_point>;

constexpr std::string_view interrupted_mark
  = "interrupted after it had started";
constexpr std::string_view due_since_mark = "held back by a limit, due since ";

/// Writes the error of a release, whose statement leaves that column alone.
class interruption_write final : public job_write {
public:
  write_stage stage() const noexcept override { return write_stage::job_row; }

  expected<void> apply(write_batch& batch,
                       std::span<const pending_write> writes) const override {
    std::vector<value> ids;
    for (const auto& write : writes)
      ids.push_back(*write.id);
    const std::vector marks(ids.size(), value{std::string{interrupted_mark}});
    return store::set_column(batch.tables(), column_role::last_error, ids,
                             marks);
  }
};

bool has_deadline(const delivery& job) {
  return (job.of().settings.expires_after
          || mentions_expiry(role_text(job, column_role::headers)))
         && role_cell(job, column_role::run_id).is_null()
         && !job.of().holds_actors;
}

/// The service records the crash of a worker node as an error of its jobs.
bool was_interrupted(const delivery& job) {
  const auto error = role_text(job, column_role::last_error);
  return error.starts_with(interrupted_mark)
         || (error.starts_with("worker node ")
             && error.find(" was lost: ") != std::string_view::npos)
         || previous_attempt_of(job) == previous_attempt::lost;
}

/// Since when `expires_after` counts; nothing if it does not apply.
optional_expiry due_since(const delivery& job) {
  if (!job.of().settings.expires_after
      || previous_attempt_of(job) == previous_attempt::unknown)
    return std::nullopt;
  const auto error = role_text(job, column_role::last_error);
  if (error.starts_with(due_since_mark))
    return parse_time(error.substr(due_since_mark.size()));
  for (const auto role : {column_role::retry_after, column_role::created_at})
    if (const auto since = role_cell(job, role).as_time();
        since > time_point::min()) // Postgres's -infinity has no age
      return since;
  return std::nullopt;
}

} // namespace

expected<optional_expiry> expiry_of(const delivery& job) {
  if (!has_deadline(job))
    return std::nullopt;
  return expiry_in(role_text(job, column_role::headers))
    .transform([&job](optional_expiry own) -> optional_expiry {
      // A job that was added after its deadline cannot have started in time.
      if (was_interrupted(job))
        return own < role_cell(job, column_role::created_at).as_time()
                 ? own
                 : std::nullopt;
      const auto since = due_since(job);
      const auto& longest = job.of().settings.expires_after;
      if (!since || !longest)
        return own;
      return std::min(own.value_or(time_point::max()),
                      after_delay(*since, *longest));
    });
}

/// The service has judged the job at its claim. A worker node whose clock is
/// ahead must not return the same job again and again.
bool delivery::has_expired(time_point now) const {
  const auto expiry = expiry_of(*this).value_or(std::nullopt);
  return expiry && claimed_at_ <= *expiry && *expiry < now;
}

void mark_interrupted(settlement& end, const delivery& job) {
  const auto& jobs = job.of().description;
  if (!comes_back(end.what) || !has_deadline(job))
    return;
  end.error = error_text(std::string{interrupted_mark}
                         + (end.error.empty() ? "" : ": ") + end.error);
  if (end.what != event::release)
    return;
  // A release keeps the job's place, but a row lock's release writes nothing.
  if (jobs.has(column_role::last_error) && jobs.kind() != form::row_lock)
    add_write(end, std::make_shared<interruption_write>());
  else if (jobs.has(column_role::retry_after) && !jobs.is_fifo()
           && !job.of().settings.workers_by_key)
    end.what = event::snooze;
}

decided hold_back(const delivery& job, duration wait) {
  auto held = settle(job, snooze(wait));
  held.end.writes = nullptr; // Lost attempts are recorded after the next run.
  const auto since = due_since(job);
  held.end.error = since && has_deadline(job) && !was_interrupted(job)
                     ? std::string{due_since_mark} + to_rfc3339(*since)
                     : error_text(role_text(job, column_role::last_error));
  return held;
}

} // namespace inbox
