#pragma once

#include <cstdint>
#include <optional>

#include "inbox/statements/trip.hpp"

namespace inbox {

/// Where in the order of due times a claim may begin: past the entries of all
/// that was worked off. It follows the rows that claims take: closely in a
/// backlog, else a hundred rows behind, since they are not committed in the
/// order of their due times. A row may lie lower all the same (committed late,
/// or its lease has ended), so that the mark is never relied on for long: after
/// a wake, a release or a short claim, every 64th time and every 250 ms a claim
/// looks at all rows. Whoever finds that to take long says when it may
/// (`look_pace`).
/// Measured: 1.2 times the rows a second of an even table, 1.6 to 3.3 times
/// where dead entries pile up. Not thread-safe.
class low_water_mark {
public:
  /// Where the claim of this number may begin; nothing: it looks at all rows.
  /// @param may_look without it only a claim that has no mark does so.
  std::optional<time_point> begin(std::uint64_t claim, instant now,
                                  bool may_look = true) noexcept;

  /// @param is_full it took as many rows as it asked for.
  /// @param first_due of its rows; nothing when that is not known.
  /// @param rows it took, where it was not full.
  void on_claimed(const claim_order& order, bool is_full,
                  std::optional<time_point> first_due,
                  std::uint32_t rows = 1) noexcept;

  /// Rows from that due time on are given back, and the next claim finds them.
  /// @param due nothing when it is not known.
  void lower(std::optional<time_point> due) noexcept;

  /// A row may have become due anywhere. Claims under way do not find it.
  void drop() noexcept { is_dropped_ = true; }

  /// Claims have begun at the mark, and it is time that one looks below it.
  bool wants_look(instant now) const noexcept {
    return marked_ > 0 && is_doubtful(now);
  }

private:
  bool is_doubtful(instant now) const noexcept;
  void follow(time_point due, std::uint32_t rows) noexcept;

  std::optional<time_point> mark_;
  std::optional<time_point> next_; ///< the lowest due time since it moved
  std::uint32_t passed_ = 0;       ///< rows since it moved
  std::uint64_t backlog_ = 0;      ///< rows ordered since a claim was short
  std::uint64_t begun_ = 0;        ///< the newest claim
  std::uint64_t stale_ = 0;        ///< claims up to this one move no mark
  std::uint32_t marked_ = 0;       ///< claims since one looked at all rows
  instant looked_{};               ///< when that one began
  bool is_dropped_ = false;
};

/// The due time of a claim's first row, for the next to begin at; nothing
/// when there is none, or any row has none.
std::optional<time_point> first_due(const claimed_rows& rows,
                                    const table& of) noexcept;

/// The same of its last row: where the rows of one claim stay locked while
/// others claim, the next one begins behind them.
std::optional<time_point> last_due(const claimed_rows& rows,
                                   const table& of) noexcept;

} // namespace inbox
