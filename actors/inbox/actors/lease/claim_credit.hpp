#pragma once

#include <algorithm>
#include <utility>

#include "inbox/actors/workers/workers.hpp"
#include "inbox/decisions/claim_ahead.hpp"

namespace inbox::actors {

/// How many rows may be claimed: as many as the handlers will have finished by
/// the time they come, beside those that they have. Kept by the supervisor
/// alone.
class claim_credit {
public:
  /// @param least rows that keep every worker busy.
  /// @param prefetch rows to hold at most.
  claim_credit(std::uint32_t least, std::uint32_t prefetch)
    : least_{least}, ahead_{least, prefetch} {}

  /// So many rows keep every worker busy from now on.
  void fit(std::uint32_t least) noexcept {
    least_ = least;
    ahead_.fit(least);
  }

  void on_finished(std::size_t rows, instant now) noexcept {
    ahead_.on_finished(static_cast<std::uint32_t>(rows), now);
  }
  /// Jobs have expired, or a limit has postponed them. While no job starts,
  /// claims double in size, so that many of them share a commit.
  void on_discarded(std::uint32_t jobs) noexcept {
    discarded_ = std::min(discarded_ + jobs, ahead_.most());
  }
  /// @returns how many jobs are in hand only because of such claims.
  std::size_t on_started(std::size_t in_hand, const worker_line& line) {
    if (discarded_ == 0)
      return 0;
    const std::size_t goal = ahead_.target() + soon(line);
    return std::min<std::size_t>(std::exchange(discarded_, 0),
                                 in_hand - std::min(in_hand, goal));
  }
  void on_arrived(std::size_t rows) noexcept {
    out_ -= static_cast<std::int64_t>(rows);
  }

  /// The claimer may still bring rows.
  bool is_out() const noexcept { return out_ > 0 || is_recalled_; }
  [[nodiscard]] std::size_t out() const noexcept {
    return static_cast<std::size_t>(std::max<std::int64_t>(out_, 0));
  }
  /// @returns whether the claimer has to be asked for what it has; once.
  bool recall() noexcept {
    return out_ > 0 && !std::exchange(is_recalled_, true);
  }
  void on_repaid() noexcept {
    out_ = 0;
    is_recalled_ = false;
  }

  /// What the handlers finish while a claim is under way.
  std::uint32_t soon(const worker_line& line) const {
    return std::min(line.pace(claim_time), 2 * ahead_.target());
  }

  /// What to give so that the rows in hand and the credit near the goal; zero
  /// for less than a good claim while every worker has work.
  std::uint32_t give(std::size_t in_hand, std::uint32_t soon) noexcept {
    const auto goal = std::max(ahead_.target() + soon, discarded_);
    const auto have = static_cast<std::int64_t>(in_hand) + out_;
    if (have >= goal || is_recalled_)
      return 0;
    const auto missing = static_cast<std::uint32_t>(goal - have);
    if (missing < std::min(goal / 2, ahead_.target()) && have > least_)
      return 0;
    const auto given = in_full_claims(missing);
    out_ += given;
    return given;
  }

  /// What to give so that each free worker gets a job, and no job waits.
  /// @param waiting jobs in hand that have no worker yet.
  /// @param most jobs that the claimer may bring at most.
  std::uint32_t give_exactly(std::size_t waiting, std::uint32_t free,
                             std::size_t most) noexcept {
    const std::size_t goal = free == 0 ? 0 : std::max(free, discarded_);
    const auto wanted = std::min(goal - std::min(goal, waiting), most);
    const auto missing = static_cast<std::int64_t>(wanted) - out_;
    if (missing <= 0 || is_recalled_)
      return 0;
    out_ += missing;
    return static_cast<std::uint32_t>(missing);
  }

  /// Whether the claimer may bring more jobs than that.
  bool exceeds(std::size_t jobs) const noexcept {
    return std::cmp_greater(out_, jobs);
  }

  /// Rows beyond the ceiling: the handlers became slow while claims were under
  /// way.
  std::size_t excess(std::size_t in_hand) const noexcept {
    return in_hand - std::min<std::size_t>(in_hand, ahead_.most());
  }

private:
  static constexpr duration claim_time = 5ms; ///< about

  /// A few rows beyond full claims would cost a trip and a commit of their own.
  /// They are left out unless there are workers for all of the prefetch.
  std::uint32_t in_full_claims(std::uint32_t rows) const noexcept {
    const auto full = ahead_.most();
    return full > least_ && rows > full ? rows - rows % full : rows;
  }

  std::uint32_t least_;
  claim_ahead ahead_;
  /// Given, and not come back with rows. Below zero when a custom claim brought
  /// more than it was asked for: the claimer pays that from the next credit.
  std::int64_t out_ = 0;
  std::uint32_t discarded_ = 0; ///< since a job last started
  bool is_recalled_ = false;
};

} // namespace inbox::actors
