#pragma once

#include <deque>
#include <map>
#include <unordered_map>

#include "inbox/delivery/context.hpp"

namespace inbox {

/// The rule for jobs that may have ended their process, actor, program or node.
/// Such suspects are repeated together, and new jobs go on. Each further loss
/// halves a suspect's *width*: how many jobs may run while it does. A suspect
/// that is lost while it runs alone is the cause.
///
/// A narrow suspect waits for running jobs, and then keeps others out. Each of
/// the two lasts for one lease at most. No I/O; not thread-safe.
class suspects {
public:
  static constexpr std::size_t any_width = SIZE_MAX;
  /// How long a job is isolated whose row does not tell a crash from a retry.
  static constexpr duration head_start = 250ms;

  /// What a job's row is asked about the crashes of other processes.
  enum class evidence : std::uint8_t {
    none,    ///< A queue in front of this has asked already.
    history, ///< Only a history counts.
    any,     ///< Without one, the attempt and the last error give a guess.
  };

  explicit suspects(evidence rows = evidence::none) noexcept : rows_{rows} {}

  /// How many jobs may start now beside the running ones, this job included.
  /// A narrow suspect that has no room gets the next turn.
  [[nodiscard]] std::size_t room_for(const delivery& job, std::size_t running,
                                     instant now);
  [[nodiscard]] bool has_next_turn(const delivery& job) const;
  void on_start(const delivery& job, std::size_t running, instant now);
  /// The job does not run any more, for whatever reason.
  void on_end(delivery_number job) { running_.erase(job); }

  /// The job has ended with an outcome, so it is no suspect when it returns.
  /// @param next_attempt what its row will report then.
  void on_outcome(const delivery& job, std::uint64_t next_attempt = 0);

  /// The job's worker was lost, and this process goes on. In a worker that
  /// takes one job after another, the oldest is the cause, so that one is the
  /// first to run alone.
  /// @param open the number of jobs that the worker had.
  /// @returns whether the job is the cause.
  bool on_loss(const delivery& job, std::size_t open, bool is_oldest);
  [[nodiscard]] bool was_lost(const delivery& job) const;

  /// A job whose node was lost uses an attempt, but its last one only if it is
  /// the cause. @returns what counts in place of the answer, if anything.
  [[nodiscard]] std::optional<handled>
  judge(const delivery& job, const handled& answer, std::size_t running);

  /// How many jobs to hold at most. The last suspect's width limits claims
  /// until another job starts, because more of its group are likely to follow.
  [[nodiscard]] std::size_t claim_width(std::size_t running, instant now) const;
  /// When a limit ends by itself.
  [[nodiscard]] instant next_change(instant now) const;

private:
  struct suspicion {
    std::size_t width = any_width;
    duration patience{}; ///< the longest that it keeps others out
    bool waits = true;   ///< for the running jobs, as long
  };
  /// What this process has seen of a job.
  struct record {
    std::optional<suspicion> after_loss{};
    std::uint64_t cleared_attempt = 0;
    /// Other jobs may pass it meanwhile, and it still waits only once.
    std::optional<instant> wait_ends{};
  };
  struct limit {
    std::size_t width = any_width;
    instant until{};
  };
  struct turn {
    value id;
    limit limits;
    bool has_started = false;
    bool is_overdue = false; ///< It has started beside too many jobs.
  };

  [[nodiscard]] suspicion suspicion_of(const delivery& job) const;
  [[nodiscard]] suspicion from_row(const delivery& job) const;
  [[nodiscard]] std::size_t running_width(instant now) const;
  instant end_of_wait(const delivery& job, const suspicion& own, instant now);
  [[nodiscard]] const record* find(const delivery& job) const;
  record& record_of(const delivery& job);

  evidence rows_;
  std::unordered_map<value, record, value_hash> records_;
  std::deque<value> record_order_;
  std::map<delivery_number, limit> running_; ///< the narrow suspects
  /// The narrow suspect that waits, or that was the last job to start.
  std::optional<turn> latest_;
};

/// The answer for a job whose worker node was lost. `suspects::judge` reads it.
/// @param was_alone the node had no other job.
[[nodiscard]] handled node_lost(std::string reason, bool was_alone);

} // namespace inbox
