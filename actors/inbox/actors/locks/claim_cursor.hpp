#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <utility>

#include "inbox/values/cost_pace.hpp"
#include "inbox/values/value.hpp"

namespace inbox::actors {

/// Decides where claims begin in a table without due times. A job that failed
/// waits in this process, but stays first in the table's order. A full claim
/// that contains such a job starts a pass: each claim then begins after the
/// last id of the previous one, until the table ends. No I/O; not thread-safe.
class claim_cursor {
public:
  /// Where one claim begins.
  struct position {
    std::optional<value> after{}; ///< empty at the start of the table
    std::uint64_t pass = 0;
    instant begun{};
  };

  /// What one claim returned.
  struct result {
    std::size_t rows = 0;
    std::size_t waiting = 0; ///< of those, the ones that may not run yet
    bool is_full = false;
    value_view last_id{};

    bool is_blocked() const noexcept { return rows > 0 && waiting == rows; }
  };

  bool is_in_pass() const noexcept { return after_.has_value(); }

  /// @param is_woken the claim follows a wake or a poll, whose job may be
  ///        anywhere in the table.
  position begin(instant now, bool is_woken) {
    needs_pass_ = needs_pass_ || (is_woken && is_in_pass());
    return {.after = after_, .pass = pass_, .begun = now};
  }

  void on_claimed(const position& from, const result& found, instant now) {
    if (from.pass != pass_ || (!from.after && !starts_pass(found, now)))
      return;
    if (found.is_blocked())
      skipping_ += now - from.begun;
    else if (found.rows > 0) // new jobs may arrive behind it while these run
      needs_pass_ = true;
    if (found.is_full && found.rows > 0) {
      after_ = value::copy_of(found.last_id);
      return;
    }
    pace_.on_run(skipping_, now);
    end_pass(now + pace_.pause());
  }

  /// Under constant load a pass would never reach the end of the table, and
  /// failed jobs would never be retried. So it ends after as many jobs have
  /// finished as the next pass has to skip.
  void on_finished(std::size_t jobs, std::size_t waiting) {
    if (!is_in_pass())
      return;
    finished_ += jobs;
    if (finished_ >= std::max(waiting, fewest_finished))
      end_pass({});
  }

  /// When an idle queue has to claim again, before its next poll.
  /// @param next_due the end of the shortest wait of a job.
  std::optional<instant> next_claim(std::optional<instant> next_due) const {
    if (needs_pass_)
      return rests_until_;
    if (pass_ == 0 || !next_due)
      return std::nullopt;
    return std::max(*next_due, rests_until_);
  }

private:
  static constexpr std::size_t fewest_finished = 100;

  bool starts_pass(const result& found, instant now) {
    if (is_in_pass())
      return false;
    const bool is_needed = found.is_full && found.waiting > 0;
    needs_pass_ = is_needed && now < rests_until_;
    return is_needed && !needs_pass_;
  }

  void end_pass(instant rests_until) {
    ++pass_;
    after_.reset();
    skipping_ = {};
    finished_ = 0;
    rests_until_ = rests_until;
  }

  /// Skipping takes a fifth of the time at most, unless a pass is very long.
  cost_pace pace_{4, 5s};
  std::optional<value> after_;
  std::uint64_t pass_ = 0;       ///< claims of an earlier pass move nothing
  instant::duration skipping_{}; ///< spent on claims of waiting jobs only
  std::size_t finished_ = 0;     ///< jobs, in this pass
  instant rests_until_{};        ///< no pass starts before it
  bool needs_pass_ = false;      ///< a job may be ready behind the cursor
};

} // namespace inbox::actors
