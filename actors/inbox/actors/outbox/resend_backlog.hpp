#pragma once

#include <deque>
#include <map>

#include "inbox/actors/outbox/resend_task.hpp"

namespace inbox::actors {

/// The resend tasks of an outbox, and which one runs when. Tasks take turns, so
/// that one that keeps failing holds back no other. No I/O; not thread-safe.
class resend_backlog {
public:
  using task = std::shared_ptr<resend_task>;

  /// Beyond so many tasks, the ids of further records are not kept in memory.
  /// A scan of their table finds them once the backlog is gone.
  static constexpr std::size_t capacity = 10'000;

  /// @param young_for how long a scan passes over a new record.
  explicit resend_backlog(duration young_for) : young_for_{young_for} {}

  void add(task next) {
    if (ready_.size() < capacity)
      return ready_.push_back(std::move(next));
    auto& scan = overflow_[next->table()];
    if (!scan)
      scan = std::make_shared<resend_task>(resend_task::for_name(
        next->table(), next->destination(), duration::max()));
  }

  void add_later(task next, instant due) {
    delayed_.emplace(due, std::move(next));
  }

  /// An attempt has failed: nothing starts for a while.
  void back_off(instant now) {
    not_before_ = now + resend_policy::retry_delay(++failures_);
  }

  bool is_failing() const noexcept { return failures_ > 0; }
  bool has_ready_tasks() const noexcept { return !ready_.empty(); }
  bool is_running() const noexcept { return running_ != nullptr; }

  /// The task to run a step of now, or null. One runs at a time.
  task start(instant now) {
    if (ready_.empty() && !running_)
      for (auto& [table, scan] : std::exchange(overflow_, {}))
        add_later(std::move(scan), now + young_for_);
    while (!delayed_.empty() && delayed_.begin()->first <= now)
      ready_.push_back(std::move(delayed_.extract(delayed_.begin()).mapped()));
    if (running_ || ready_.empty() || now < not_before_)
      return nullptr;
    running_ = std::move(ready_.front());
    ready_.pop_front();
    return running_;
  }

  /// The running task's step has ended. @returns the task.
  task finish(const resend_report& report, instant now) {
    auto ended = std::exchange(running_, nullptr);
    for (const auto& id : report.failed)
      add(std::make_shared<resend_task>(
        resend_task::for_record(ended->table(), id, ended->destination())));
    if (!report.is_finished && !report.fatal)
      ready_.push_back(ended);
    if (report.trouble)
      back_off(now);
    else
      failures_ = 0;
    return ended;
  }

  /// When `start` has something next, unless a task is running.
  std::optional<instant> next_due() const {
    if (running_ || (ready_.empty() && delayed_.empty()))
      return std::nullopt;
    return ready_.empty() ? delayed_.begin()->first : not_before_;
  }

private:
  duration young_for_;
  std::deque<task> ready_;
  std::multimap<instant, task> delayed_;
  std::map<shared_records, task> overflow_;
  task running_;
  std::uint64_t failures_ = 0; ///< in a row
  instant not_before_{};
};

} // namespace inbox::actors
