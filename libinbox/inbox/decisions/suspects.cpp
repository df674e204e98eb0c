#include "inbox/decisions/suspects.hpp"

#include <algorithm>

#include "inbox/decisions/job_history.hpp"
#include "inbox/decisions/settle.hpp"

namespace inbox {

namespace {

/// The record of a job that another process finishes is never removed.
constexpr std::size_t most_suspect_records = 4096;

constexpr std::string_view node_lost_code = "node_lost";
constexpr std::string_view lost_alone_code = "node_lost_with_one_job";

std::size_t places_beside(std::size_t running, std::size_t width) {
  return width == suspects::any_width ? width
                                      : width - std::min(width, running);
}

} // namespace

std::size_t suspects::room_for(const delivery& job, std::size_t running,
                               instant now) {
  const bool is_next = has_next_turn(job);
  const bool is_turn_taken = !is_next && latest_ && !latest_->has_started
                             && now < latest_->limits.until;
  const auto beside_others = places_beside(
    running, is_turn_taken ? claim_width(running, now) : running_width(now));
  const auto own = suspicion_of(job);
  if (own.width == any_width || beside_others == 0)
    return beside_others;
  if (!is_next)
    latest_ = {
      .id = value::copy_of(job.id()),
      .limits = {.width = own.width, .until = end_of_wait(job, own, now)}};
  const std::size_t at_least = now < latest_->limits.until ? 0 : 1;
  return std::min(beside_others,
                  std::max(places_beside(running, own.width), at_least));
}

/// Jobs that have outlasted the last suspect's wait get no second one.
instant suspects::end_of_wait(const delivery& job, const suspicion& own,
                              instant now) {
  if (!own.waits || (latest_ && latest_->is_overdue))
    return now;
  auto& ends = record_of(job).wait_ends;
  return *(ends = ends.value_or(now + own.patience));
}

bool suspects::has_next_turn(const delivery& job) const {
  return latest_ && !latest_->has_started
         && latest_->id == value::copy_of(job.id());
}

void suspects::on_start(const delivery& job, std::size_t running, instant now) {
  const auto own = suspicion_of(job);
  if (own.width == any_width)
    return latest_.reset();
  const limit limits{.width = own.width, .until = now + own.patience};
  running_[job.number()] = limits;
  if (own.waits)
    record_of(job).wait_ends.reset();
  latest_ = {.id = value::copy_of(job.id()),
             .limits = limits,
             .has_started = true,
             .is_overdue = running >= own.width};
}

void suspects::on_outcome(const delivery& job, std::uint64_t next_attempt) {
  if (next_attempt > 0)
    record_of(job).cleared_attempt = next_attempt;
  else if (was_lost(job))
    record_of(job).after_loss.reset();
}

bool suspects::on_loss(const delivery& job, std::size_t open, bool is_oldest) {
  on_end(job.number());
  auto& known = record_of(job).after_loss;
  if (!known) {
    known = {.patience = job.of().lease()};
    return false;
  }
  // Others have joined it, because it took too long. Next time it gets longer.
  if (known->width == 1 && open > 1)
    known->patience = std::min<duration>(2 * known->patience, 24h);
  known->width = is_oldest ? 1 : (std::min(known->width, open) + 1) / 2;
  return open == 1;
}

bool suspects::was_lost(const delivery& job) const {
  const auto* known = find(job);
  return known != nullptr && known->after_loss;
}

std::optional<handled> suspects::judge(const delivery& job,
                                       const handled& answer,
                                       std::size_t running) {
  if (answer)
    on_outcome(job);
  const bool was_alone = !answer && answer.error().native() == lost_alone_code;
  if (answer || (!was_alone && answer.error().native() != node_lost_code))
    return std::nullopt;
  // The width applies to the whole queue, so all running jobs count.
  const bool is_cause = on_loss(
    job, was_alone ? 1 : std::max<std::size_t>(running, 2), false);
  if (!is_cause && is_last_attempt(job))
    return handled{refuse(errc::interrupted, answer.error().message())};
  return handled{retry(answer.error().message())};
}

std::size_t suspects::running_width(instant now) const {
  auto width = any_width;
  for (const auto& [job, limits] : running_)
    if (now < limits.until)
      width = std::min(width, limits.width);
  return width;
}

std::size_t suspects::claim_width(std::size_t running, instant now) const {
  if (!latest_ || now >= latest_->limits.until)
    return running_width(now);
  return std::min(running_width(now),
                  latest_->limits.width + (latest_->has_started ? running : 0));
}

instant suspects::next_change(instant now) const {
  auto next = latest_ && now < latest_->limits.until ? latest_->limits.until
                                                     : instant::max();
  for (const auto& [job, limits] : running_)
    if (now < limits.until)
      next = std::min(next, limits.until);
  return next;
}

suspects::suspicion suspects::suspicion_of(const delivery& job) const {
  const auto* known = find(job);
  if (known == nullptr)
    return from_row(job);
  // The row may not record an outcome that this process has seen.
  const auto& after_loss = known->after_loss;
  const auto stored = known->cleared_attempt == job.attempt() ? suspicion{}
                                                              : from_row(job);
  return after_loss && after_loss->width <= stored.width ? *after_loss : stored;
}

/// When the whole process dies, each of its jobs loses an attempt. So the width
/// also shrinks with the attempts that are left, and the last one runs alone.
suspects::suspicion suspects::from_row(const delivery& job) const {
  if (rows_ == evidence::none || job.attempt().value_or(1) <= 1)
    return {};
  const auto [lost, is_certain] = lost_attempts_of(job);
  // A job that will not run cannot crash.
  if (lost == 0 || (!is_certain && rows_ != evidence::any) || job.fault()
      || over_cap(job))
    return {};
  const auto limit = attempt_limit(job);
  const bool is_last_but_one = limit && *limit == job.attempt().value_or(1) + 1;
  constexpr std::uint64_t to_one = 63;
  const auto halvings = is_last_attempt(job)
                          ? to_one
                          : std::clamp<std::uint64_t>(
                            lost - 1, is_last_but_one ? 2 : 0, to_one);
  if (halvings == 0)
    return {};
  const auto& settings = job.of().settings;
  const auto all = std::uint64_t{settings.workers} * settings.batch;
  return {.width = std::max<std::size_t>(all >> halvings, 1),
          .patience = is_certain ? job.of().lease() : head_start,
          .waits = is_certain};
}

const suspects::record* suspects::find(const delivery& job) const {
  const auto found = records_.empty() ? records_.end()
                                      : records_.find(value::copy_of(job.id()));
  return found == records_.end() ? nullptr : &found->second;
}

suspects::record& suspects::record_of(const delivery& job) {
  if (record_order_.size() > most_suspect_records) {
    records_.erase(record_order_.front());
    record_order_.pop_front();
  }
  const auto [found, is_new] = records_.try_emplace(value::copy_of(job.id()));
  if (is_new)
    record_order_.push_back(found->first);
  return found->second;
}

handled node_lost(std::string reason, bool was_alone) {
  return std::unexpected(
    failure{errc::connection_lost, std::move(reason)}.with_native(
      was_alone ? lost_alone_code : node_lost_code));
}

} // namespace inbox
