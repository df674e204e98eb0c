#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include <nlohmann/json.hpp>

#include "inbox/admin/job_counter.hpp"
#include "inbox/monitor/metrics.hpp"

namespace inbox::actors {

/// A JSON document whose members keep their order.
using page_json = nlohmann::ordered_json;

/// What the latest counts of a queue found.
class queue_look {
public:
  /// Records the result of one query. Null, for a query that failed, forgets
  /// its last result.
  void take(count_scope scope, const queue_stats* result, time_point at);
  /// How many rows its services have finished so far; nothing when none says.
  void take_finished(std::optional<std::uint64_t> count, time_point at) {
    finished_.take(count, at);
  }

  /// What `admin::explain_wait` needs.
  queue_backlog backlog() const;
  /// An error forgets the last report.
  void take_wait(const expected<wait_report>& report) {
    wait_ = report ? std::optional{*report} : std::nullopt;
  }

  std::uint64_t dead() const noexcept { return dead_.value_or(0); }
  bool has_counted_dead() const noexcept { return dead_.has_value(); }
  void take_mail(std::optional<mail_counts> counts) noexcept { mail_ = counts; }
  /// What `admin::actor_stats` has returned.
  void take_actors(std::optional<actor_report> report) {
    actors_ = std::move(report);
  }
  const std::optional<actor_report>& actors() const noexcept { return actors_; }
  void take_last_death(time_point at) noexcept { died_at_ = at; }
  std::uint64_t discarded() const noexcept { return discarded_; }
  void take_last_expiry(time_point at) noexcept { expired_at_ = at; }

  std::uint64_t ready() const noexcept { return due_ - in_locks(); }
  std::uint64_t in_work() const noexcept { return leased_ + in_locks(); }

  /// Whether its rows have been counted.
  bool has_begun() const noexcept { return at_ != time_point{}; }

  /// With null for what the table does not tell; null before the first look.
  page_json to_json() const;

  /// For metrics; states that the table does not tell are left out.
  queue_rows to_rows(std::string queue) const;

  /// One point of the plots: the time, then ready, in work, delayed, seconds
  /// that the oldest ready row has waited, and rows finished a second.
  page_json to_point(std::int64_t milliseconds) const;
  /// The rate of the next point is the mean of the counts after this call.
  void begin_point() noexcept {
    processed_.unplotted = finished_.unplotted = {};
  }

  /// Whether somebody has to look after the queue, and why.
  struct verdict {
    /// "stands", "lags", "fails", "blocked", "limited", "runs" or "unknown"
    std::string_view is;
    std::string why; ///< a sentence or two; empty where it runs
  };
  /// @param hides_work rows in work count as ready, so that nothing tells
  ///        whether it stands.
  verdict judge(bool hides_work = false) const;

private:
  /// A count that grows, and how quickly.
  struct growth {
    std::optional<std::uint64_t> count;
    std::optional<double> a_second;
    time_point at{};
    struct {
      double count, seconds;
    } unplotted{};

    void take(std::optional<std::uint64_t> now, time_point when);
  };

  /// Nothing if the workers keep up.
  std::optional<verdict> judge_workers(bool hides_work) const;
  /// Nothing unless a durable actor hangs or lags, or messages are stuck.
  std::optional<verdict> judge_actors() const;
  /// How long the oldest job has been ready, or else the queue has not moved.
  std::chrono::duration<double> waited() const;
  bool has_recent_work() const;
  void take_unfinished(const queue_stats* result, time_point at);

  std::uint64_t in_locks() const noexcept { return std::min(locked_, due_); }
  std::optional<double> waits() const noexcept {
    return ready() > 0 ? oldest_seconds_ : std::nullopt;
  }
  /// The table knows better than its services, of which some may be unknown.
  std::optional<double> finished_a_second() const noexcept {
    if (actors_) // They finish messages, and no jobs.
      return actors_->messages_per_second;
    return processed_.count ? processed_.a_second : finished_.a_second;
  }

  time_point at_{};
  time_point worked_at_{}; ///< the last look that saw rows in work
  /// Since when rows are ready, nobody works and none of them has gone.
  time_point still_since_{};
  std::uint64_t due_ = 0; ///< those that are locked are among them
  std::uint64_t locked_ = 0;
  bool tells_locked_ = false; ///< and how old the others are
  std::uint64_t leased_ = 0;
  std::uint64_t delayed_ = 0;
  std::uint64_t idle_actors_ = 0;
  std::optional<double> oldest_seconds_;
  std::uint64_t discarded_ = 0;
  growth processed_; ///< of those that the table keeps
  growth finished_;  ///< as services tell
  std::optional<std::uint64_t> dead_;
  std::optional<mail_counts> mail_;
  std::optional<actor_report> actors_;
  std::optional<wait_report> wait_;
  time_point died_at_{}; ///< of the latest dead letter
  std::optional<time_point> expired_at_;
};

} // namespace inbox::actors
