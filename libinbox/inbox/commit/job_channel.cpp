#include "inbox/commit/job_channel.hpp"

#include <algorithm>
#include <typeinfo>
#include <utility>

#include "inbox/commit/column_write.hpp"
#include "inbox/commit/workflows/step_write.hpp"
#include "inbox/store/schema/workflow_tables.hpp"

namespace inbox {

failure lease_lost_error() {
  return {errc::interrupted, "the job no longer holds its lease"};
}

void job_channel::install(subscription& queue) {
  queue.channel = std::make_shared<job_channel>();
  const auto& jobs = queue.description;
  if (!jobs.has(column_role::progress) && !uses_workflow_tables(jobs))
    return;
  queue.on_progress = std::bind_front(&job_channel::report, queue.channel);
}

void job_channel::submit(const delivery& job, job_writes writes,
                         write_callback done) {
  std::unique_lock lock{mutex_};
  if (!notify_) {
    lock.unlock();
    if (done)
      done(std::unexpected(lease_lost_error()));
    return;
  }
  writes_.push_back({.delivery = job.number(),
                     .writes = std::move(writes),
                     .done = std::move(done)});
  if (writes_.size() == 1)
    notify_();
}

void job_channel::attach(const delivery& job, shared_write write) {
  const std::lock_guard lock{mutex_};
  if (!notify_)
    return;
  auto& attached = jobs_[job.number()].attached;
  std::erase_if(attached, [&added = *write](const shared_write& one) {
    const auto& earlier = *one;
    return typeid(earlier) == typeid(added);
  });
  attached.push_back(std::move(write));
}

bool job_channel::note_call(const delivery& job) {
  const std::lock_guard lock{mutex_};
  if (!notify_)
    return false;
  // This call decides again what the last one has left uncommitted.
  auto& entry = jobs_[job.number()];
  std::erase_if(entry.attached, [](const shared_write& write) {
    return dynamic_cast<const step_write*>(write.get()) != nullptr;
  });
  return std::exchange(entry.was_called, true);
}

void job_channel::report(const delivery& job, job_progress progress) {
  if (!job.of().description.has(column_role::progress))
    return;
  const std::lock_guard lock{mutex_};
  if (!notify_)
    return;
  auto& entry = jobs_[job.number()];
  entry.progress = std::move(progress);
  entry.is_written = false;
  if (!std::exchange(has_progress_, true))
    notify_();
}

void job_channel::wake(const added_rows& rows) const {
  std::unique_lock lock{mutex_};
  const auto waker = waker_;
  lock.unlock();
  if (waker)
    waker(rows);
}

void job_channel::wake_by(std::function<void(const added_rows&)> waker) {
  const std::lock_guard lock{mutex_};
  waker_ = std::move(waker);
}

void job_channel::on_replies(reply_callback callback) {
  const std::lock_guard lock{mutex_};
  on_replies_ = std::move(callback);
}

void job_channel::pass_replies(std::vector<store::stored_reply> replies) const {
  std::unique_lock lock{mutex_};
  const auto callback = on_replies_;
  lock.unlock();
  if (callback)
    callback(std::move(replies));
}

void job_channel::route_by(std::shared_ptr<const message_routes> routes) {
  const std::lock_guard lock{mutex_};
  routes_ = std::move(routes);
}

std::shared_ptr<const message_routes>
job_channel::routes_of(const subscription& queue) {
  if (!queue.channel)
    return nullptr;
  const std::lock_guard lock{queue.channel->mutex_};
  return queue.channel->routes_;
}

void job_channel::open(std::function<void()> notify) {
  const std::lock_guard lock{mutex_};
  notify_ = std::move(notify);
}

void job_channel::close() {
  std::unique_lock lock{mutex_};
  const auto notify = std::exchange(notify_, nullptr);
  const auto waiting = std::exchange(writes_, {});
  const auto routes = std::exchange(routes_, nullptr);
  waker_ = nullptr;
  on_replies_ = nullptr;
  jobs_.clear();
  has_progress_ = false;
  lock.unlock();
  for (const auto& write : waiting)
    if (write.done)
      write.done(std::unexpected(lease_lost_error()));
}

std::vector<fenced_write> job_channel::take_writes() {
  const std::lock_guard lock{mutex_};
  return std::exchange(writes_, {});
}

bool job_channel::has_progress() const {
  const std::lock_guard lock{mutex_};
  return has_progress_;
}

std::vector<fenced_write> job_channel::take_progress() {
  std::vector<fenced_write> reports;
  const std::lock_guard lock{mutex_};
  has_progress_ = false;
  for (auto& [number, entry] : jobs_)
    if (entry.progress && !std::exchange(entry.is_written, true))
      reports.push_back({.delivery = number,
                         .writes = {.all = {progress_write(*entry.progress)}}});
  return reports;
}

void job_channel::complete(std::span<settlement> ends) {
  const std::lock_guard lock{mutex_};
  for (auto end = ends.begin(); end != ends.end() && !jobs_.empty(); ++end) {
    const auto job = jobs_.extract(end->delivery);
    if (!job)
      continue;
    for (const auto& write : job.mapped().attached)
      add_write(*end, write);
    if (const auto& progress = job.mapped().progress)
      add_write(*end, progress_write(*progress));
  }
}

void job_channel::forget(delivery_number job) {
  const std::lock_guard lock{mutex_};
  jobs_.erase(job);
}

} // namespace inbox
