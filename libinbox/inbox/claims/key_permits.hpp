#pragma once

#include "inbox/claims/rate_count.hpp"

namespace inbox::claims {

/// What lets one job of a key start.
struct job_permit {
  std::optional<std::int64_t> lock{}; ///< of `most_at_once`
  instant taken{};
  std::optional<instant> start{}; ///< of a `rate_count`, until the job starts
  instant granted{};
};

/// The limits of a queue.
struct limit_rules {
  std::optional<std::uint32_t> most_at_once{};
  std::optional<rate_rule> rate{};
  bool claims_ahead = true; ///< Jobs may wait here for a running one.

  [[nodiscard]] bool has_locks() const noexcept {
    return most_at_once.has_value();
  }
};

/// This process's permits and jobs of one limited key.
///
/// A lock passes from one job to the next while it is young. That spares short
/// jobs the round trips, yet lets other processes in, and bounds the use of a
/// lock that was lost unnoticed.
class key_permits {
public:
  /// What the database can be asked for.
  enum class need : std::uint8_t { nothing, lock, count };

  /// @param dropped receives the permits whose locks are to be freed. It
  ///        outlives this, and so does `rules`.
  key_permits(const limit_rules& rules, std::vector<job_permit>& dropped)
    : rules_{&rules}, dropped_{&dropped} {}

  /// How many more jobs are worth claiming.
  [[nodiscard]] std::uint32_t room(instant now) const;
  /// A claim will take so many, which `on_waiting` then reports.
  void expect(std::uint32_t jobs) noexcept;
  /// That claim has returned.
  void on_claimed(instant now) noexcept;

  void on_waiting() noexcept;
  [[nodiscard]] bool has_waiting_jobs() const noexcept { return waiting_ > 0; }
  /// Gives a waiting job its permit, if all of it is at hand.
  std::optional<job_permit> start(instant now);
  /// The job begins. If that is long after it was counted, the count moves.
  void on_started(job_permit& permit, instant now);
  [[nodiscard]] bool has_late_starts() const noexcept {
    return late_starts_ > 0;
  }
  /// Whether a job that got none can expect one from a running job soon.
  [[nodiscard]] bool may_wait(instant now) const {
    return waiting_ <= ahead(now);
  }
  /// @param permit nothing if the job was still waiting.
  void on_end(std::optional<job_permit> permit, instant now);

  /// What is missing for the next start, and worth asking for now.
  [[nodiscard]] need next_need(instant now) const;
  /// Whether other processes use the key, so that it asks before it claims.
  [[nodiscard]] bool asks_first(instant now) const noexcept;
  [[nodiscard]] bool was_refused() const noexcept { return backoff_ > 0s; }
  /// Since when an answer is awaited.
  [[nodiscard]] std::optional<instant> asked() const noexcept { return asked_; }
  void begin_asking(instant now) noexcept { asked_ = now; }
  void on_lock(std::optional<job_permit> permit, instant now);
  /// @pre the queue has a rate limit.
  rate_state propose_count(instant now, duration longer);
  /// @param deadline of its starts; nothing if another state was stored first.
  void on_count(rate_state state, std::optional<instant> deadline, instant now);
  void on_count_failed(instant now) noexcept;

  /// Drops unused locks.
  void on_time(instant now);
  /// Whether it has jobs, locks or a question in hand.
  [[nodiscard]] bool is_in_use(instant now) const noexcept;
  /// No job starts before then, as far as is known.
  [[nodiscard]] instant next_chance(instant now) const;
  /// From then on, a key that is not in use can be forgotten.
  [[nodiscard]] instant idle_at() const noexcept;

private:
  [[nodiscard]] double pace(instant now) const;
  [[nodiscard]] std::uint32_t ahead(instant now) const;
  [[nodiscard]] std::uint32_t most() const noexcept {
    return rules_->most_at_once.value_or(UINT32_MAX / 2);
  }
  void drop_older(instant than);

  const limit_rules* rules_;
  std::vector<job_permit>* dropped_;
  std::vector<job_permit> spare_;
  rate_count rate_;
  bool is_rate_outdated_ = false;
  std::uint32_t late_starts_ = 0;
  std::uint32_t waiting_ = 0;
  std::uint32_t running_ = 0;
  std::uint32_t expected_ = 0;
  instant expected_until_{};
  std::optional<instant> asked_;
  duration backoff_{}; ///< doubles with each refusal in a row
  instant retry_at_{};
  instant contended_until_{};
  double recent_ends_ = 0; ///< decays from `last_end_` on
  instant last_end_{};
};

} // namespace inbox::claims
