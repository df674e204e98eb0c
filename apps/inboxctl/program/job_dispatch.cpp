#include "program/job_dispatch.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace inboxctl {

using inbox::instant;
using inbox::stop_reason;

namespace {

inbox::handled stopped_early() {
  return inbox::refuse(inbox::errc::interrupted, "the job was asked to stop");
}

/// A worker node does not know a queue's timeout until its service reports
/// that a job has reached it.
inbox::duration timeout_from(instant added, instant now) {
  return std::max(std::chrono::ceil<inbox::duration>(now - added),
                  inbox::duration{1});
}

} // namespace

void job_dispatch::add(inbox::shared_delivery job, inbox::async_reply reply,
                       instant now) {
  const auto timeout = job->of().settings.timeout;
  waiting_.push_back({.job = std::move(job),
                      .reply = std::move(reply),
                      .added = now,
                      .timeout = timeout});
}

void job_dispatch::stop(const inbox::shared_delivery& job, stop_reason why,
                        instant now) {
  for (auto& [call, running] : in_flight_) {
    if (running.job != job)
      continue;
    if (why != stop_reason::timed_out)
      return cancel(call, running, why, now);
    if (running.timeout == inbox::duration::zero()) {
      running.timeout = timeout_from(running.added, now);
      set_deadline(running,
                   std::min(running.deadline, running.sent + running.timeout));
    }
    return;
  }
  stop_waiting(waiting_, job, why, now);
  for (auto& jobs : suspects_)
    stop_waiting(jobs, job, why, now);
}

void job_dispatch::stop_waiting(group& jobs, const inbox::shared_delivery& job,
                                stop_reason why, instant now) {
  const auto found = std::ranges::find(jobs, job, &entry::job);
  if (found == jobs.end())
    return;
  if (why != stop_reason::timed_out) {
    finish(*found, stopped_early());
    jobs.erase(found);
  } else if (found->timeout == inbox::duration::zero()) {
    found->timeout = timeout_from(found->added, now);
  }
}

void job_dispatch::cancel(call_id call, entry& job, stop_reason why,
                          instant now) {
  if (std::exchange(job.asked, why) != stop_reason::none)
    return;
  lines_ += cancel_line(call, why);
  set_deadline(job, now + program_grace);
}

void job_dispatch::set_deadline(entry& job, instant deadline) {
  job.deadline = deadline;
  next_deadline_ = std::min(next_deadline_, deadline);
}

std::string job_dispatch::take_lines(instant now) {
  while (in_flight_.empty() && !suspects_.empty()) {
    is_isolating_ = true;
    send(suspects_.front(), now);
    if (suspects_.front().empty())
      suspects_.pop_front();
  }
  is_isolating_ = is_isolating_ && !in_flight_.empty();
  if (!is_isolating_)
    send(waiting_, now);
  return std::exchange(lines_, {});
}

void job_dispatch::send(group& jobs, instant now) {
  for (; !jobs.empty() && in_flight_.size() < concurrency_; jobs.pop_front()) {
    auto& job = jobs.front();
    if (job.sent == instant{} && job.job->has_expired(inbox::host_now())) {
      finish(job,
             inbox::refuse(inbox::errc::not_started, "the job has expired"));
      continue;
    }
    auto line = job_line(last_call_ + 1, *job.job);
    if (!line) {
      finish(job, tl::unexpected{std::move(line.error())});
      continue;
    }
    lines_ += *line;
    job.sent = now;
    job.asked = stop_reason::none;
    const bool has_timeout = job.timeout > inbox::duration::zero();
    set_deadline(job, has_timeout ? now + job.timeout : instant::max());
    ++calls_of_process_;
    in_flight_.emplace_hint(in_flight_.end(), ++last_call_, std::move(job));
  }
}

const inbox::delivery* job_dispatch::find(call_id call) const {
  const auto found = in_flight_.find(call);
  return found == in_flight_.end() ? nullptr : found->second.job.get();
}

void job_dispatch::on_answer(call_id call, inbox::handled answer) {
  if (const auto ended = in_flight_.extract(call); !ended.empty())
    finish(ended.mapped(), std::move(answer));
}

std::optional<process_loss> job_dispatch::check_deadlines(instant now) {
  if (now < next_deadline_)
    return std::nullopt;
  next_deadline_ = instant::max();
  for (auto& [call, job] : in_flight_) {
    if (now < job.deadline)
      set_deadline(job, job.deadline);
    else if (job.asked == stop_reason::none)
      cancel(call, job, stop_reason::timed_out, now);
    else if (job.is_stopped())
      return process_loss{
        .by = process_loss::cause::stop,
        .reason = "the program did not answer a cancel line and was killed"};
    else
      return process_loss{.reason = "the program did not answer within the "
                                    "queue's timeout and was killed"};
  }
  return std::nullopt;
}

/// Returns the jobs that have to run again, oldest first.
job_dispatch::group job_dispatch::take_in_flight() {
  group jobs;
  for (auto& [call, job] : std::exchange(in_flight_, {}))
    if (job.is_stopped())
      finish(job, stopped_early());
    else
      jobs.push_back(std::move(job));
  lines_.clear();
  next_deadline_ = instant::max();
  return jobs;
}

void job_dispatch::on_loss(const process_loss& loss) {
  using cause = process_loss::cause;
  const bool had_one_job = std::exchange(calls_of_process_, 0) == 1;
  auto jobs = take_in_flight();
  if (jobs.empty())
    return;
  if (loss.by == cause::stop && is_isolating_)
    return suspects_.push_front(std::move(jobs));
  if (loss.by == cause::stop) {
    std::ranges::move(jobs.rbegin(), jobs.rend(),
                      std::front_inserter(waiting_));
    return;
  }
  // One SIGTERM is more likely an operator's than the job's.
  const bool is_excused = loss.by == cause::terminated
                          && !std::exchange(jobs.front().saw_sigterm, true);
  if (!had_one_job || is_excused)
    return isolate(std::move(jobs));
  finish(jobs.front(), inbox::refuse(inbox::errc::handler_failed, loss.reason));
  clear_suspects();
}

/// The oldest job runs first and alone: in a program that handles one job after
/// another it is the cause, and so every new process ends at least one job.
void job_dispatch::isolate(group jobs) {
  const auto split_off = [&](std::size_t from) {
    const auto first = jobs.begin() + static_cast<std::ptrdiff_t>(from);
    if (first != jobs.end())
      suspects_.emplace_front(std::make_move_iterator(first),
                              std::make_move_iterator(jobs.end()));
    jobs.erase(first, jobs.end());
  };
  split_off((jobs.size() + 1) / 2);
  split_off(1);
  split_off(0);
}

void job_dispatch::clear_suspects() {
  for (; !suspects_.empty(); suspects_.pop_back())
    std::ranges::move(suspects_.back().rbegin(), suspects_.back().rend(),
                      std::front_inserter(waiting_));
}

void job_dispatch::release_waiting(const inbox::failure& why) {
  clear_suspects();
  for (const auto& job : std::exchange(waiting_, {}))
    finish(job, tl::unexpected{why});
}

void job_dispatch::finish(const entry& job, inbox::handled answer) {
  if (answers_.empty() || answers_.back().reply != job.reply)
    answers_.push_back({.reply = job.reply, .answers = {}});
  answers_.back().answers.push_back(
    {.job = job.job->number(), .answer = std::move(answer)});
}

std::vector<job_dispatch::answer_group> job_dispatch::take_answers() {
  return std::exchange(answers_, {});
}

} // namespace inboxctl
