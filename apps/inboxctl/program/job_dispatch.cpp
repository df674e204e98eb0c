#include "program/job_dispatch.hpp"

#include <algorithm>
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
  stop_waiting(job, why, now);
}

void job_dispatch::stop_waiting(const inbox::shared_delivery& job,
                                stop_reason why, instant now) {
  const auto found = std::ranges::find(waiting_, job, &entry::job);
  if (found == waiting_.end())
    return;
  if (why != stop_reason::timed_out) {
    finish(*found, stopped_early());
    waiting_.erase(found);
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
  next_start_ = instant::max();
  for (; !waiting_.empty() && in_flight_.size() < concurrency_;
       waiting_.pop_front()) {
    if (suspects_.room_for(*waiting_.front().job, in_flight_.size(), now)
        == 0) {
      next_start_ = suspects_.next_change(now);
      break;
    }
    send(std::move(waiting_.front()), now);
  }
  return std::exchange(lines_, {});
}

void job_dispatch::send(entry job, instant now) {
  if (job.sent == instant{} && job.job->has_expired(inbox::host_now()))
    return finish(
      job, inbox::refuse(inbox::errc::not_started, "the job has expired"));
  auto line = job_line(last_call_ + 1, *job.job);
  if (!line)
    return finish(job, std::unexpected{std::move(line.error())});
  lines_ += *line;
  job.sent = now;
  job.asked = stop_reason::none;
  const bool has_timeout = job.timeout > inbox::duration::zero();
  set_deadline(job, has_timeout ? now + job.timeout : instant::max());
  ++calls_of_process_;
  if (in_flight_.empty())
    oldest_since_ = now;
  suspects_.on_start(*job.job, in_flight_.size(), now);
  in_flight_.emplace_hint(in_flight_.end(), ++last_call_, std::move(job));
}

const inbox::delivery* job_dispatch::find(call_id call) const {
  const auto found = in_flight_.find(call);
  return found == in_flight_.end() ? nullptr : found->second.job.get();
}

void job_dispatch::on_answer(call_id call, inbox::handled answer, instant now) {
  const auto ended = in_flight_.extract(call);
  if (ended.empty())
    return;
  last_answered_ = std::max(last_answered_, call);
  if (in_flight_.empty() || call < in_flight_.begin()->first)
    oldest_since_ = now;
  suspects_.on_outcome(*ended.mapped().job);
  finish(ended.mapped(), std::move(answer));
}

std::optional<process_loss> job_dispatch::check_deadlines(instant now) {
  if (now < next_deadline_)
    return std::nullopt;
  next_deadline_ = instant::max();
  std::optional<process_loss> loss;
  for (auto& [call, job] : in_flight_) {
    if (now < job.deadline) {
      set_deadline(job, job.deadline);
    } else if (job.asked == stop_reason::none) {
      cancel(call, job, stop_reason::timed_out, now);
    } else if (job.is_stopped()) {
      return process_loss{
        .by = process_loss::cause::stop,
        .reason = "the program did not answer a cancel line and was killed"};
    } else {
      job.silent_timeouts += last_answered_ + calls_of_process_ <= last_call_
                               ? 1
                               : 0;
      job.has_hung = has_hung(call, job, now);
      loss = {.by = process_loss::cause::timeout,
              .reason = "the program did not answer within the queue's "
                        "timeout and was killed"};
    }
  }
  return loss;
}

/// A job may have spent its time in the pipe of a sequential program. It has
/// not if a later job was answered, or if no earlier one was left. If three
/// processes have answered nothing, all jobs hang, as when a service that they
/// call is down.
bool job_dispatch::has_hung(call_id call, const entry& job, instant now) const {
  return call < last_answered_ || job.silent_timeouts >= 3
         || (call == in_flight_.begin()->first
             && now - oldest_since_ >= job.timeout);
}

/// Returns the jobs that have to run again, oldest first.
std::deque<job_dispatch::entry> job_dispatch::take_in_flight() {
  std::deque<entry> jobs;
  for (auto& [call, job] : std::exchange(in_flight_, {})) {
    suspects_.on_end(job.job->number());
    if (job.is_stopped())
      finish(job, stopped_early());
    else
      jobs.push_back(std::move(job));
  }
  lines_.clear();
  next_deadline_ = next_start_ = instant::max();
  return jobs;
}

void job_dispatch::on_loss(const process_loss& loss) {
  auto jobs = take_in_flight();
  const bool is_first_guilty = blame(jobs, loss);
  calls_of_process_ = 0;
  for (; !jobs.empty(); jobs.pop_back())
    if (jobs.back().has_hung || (is_first_guilty && jobs.size() == 1))
      finish(jobs.back(),
             inbox::refuse(inbox::errc::handler_failed, loss.reason));
    else
      waiting_.push_front(std::move(jobs.back()));
}

bool job_dispatch::blame(std::deque<entry>& jobs, const process_loss& loss) {
  using cause = process_loss::cause;
  if (jobs.empty() || loss.by == cause::stop || loss.by == cause::timeout)
    return false;
  for (const auto& job : jobs)
    suspects_.on_loss(*job.job, jobs.size(), &job == &jobs.front());
  // One SIGTERM is more likely an operator's than the job's.
  const bool is_excused = loss.by == cause::terminated
                          && !std::exchange(jobs.front().saw_sigterm, true);
  return calls_of_process_ == 1 && !is_excused;
}

void job_dispatch::release_waiting(const inbox::failure& why) {
  for (const auto& job : std::exchange(waiting_, {}))
    finish(job, std::unexpected{why});
}

void job_dispatch::finish(const entry& job, inbox::handled answer) {
  suspects_.on_end(job.job->number());
  if (answers_.empty() || answers_.back().reply != job.reply)
    answers_.push_back({.reply = job.reply, .answers = {}});
  answers_.back().answers.push_back(
    {.job = job.job->number(), .answer = std::move(answer)});
}

std::vector<job_dispatch::answer_group> job_dispatch::take_answers() {
  return std::exchange(answers_, {});
}

} // namespace inboxctl
