#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>

#include "inbox/values/cost_pace.hpp"

namespace inbox {

/// When a claim may look at all rows, also at those below the low-water mark.
/// While somebody keeps an old snapshot (a dump, a long report, a replica that
/// lags) it reads every row that was worked off since then, and takes longer
/// each time. So a `cost_pace` limits these claims to a tenth of one
/// connection's time. Not thread-safe.
class look_pace {
public:
  /// A claim that looks at all rows has left.
  void begin(std::uint64_t claim, instant now) noexcept {
    claim_ = claim;
    begun_ = now;
  }

  /// A claim came back, be it a look or not.
  /// @param since when a session took it up. Until then it had waited for one,
  ///        through an outage maybe, which says nothing of the table.
  void end(std::uint64_t claim, instant since, instant now) noexcept {
    if (claim != claim_)
      return;
    claim_ = 0;
    took_ = now - std::max(begun_, since);
    pace_.on_run(took_, now);
    next_ = now + pace_.pause();
  }

  /// A claim failed by something else than its time, which says nothing of the
  /// table either.
  void fail(std::uint64_t claim, instant now) noexcept {
    if (claim != claim_)
      return;
    claim_ = 0;
    next_ = now + 1s;
  }

  /// Others should not wait for a look.
  bool is_long() const noexcept { return took_ >= 5ms; }

  /// When the next one may leave; nothing while one is under way.
  std::optional<instant> next() const noexcept {
    return claim_ == 0 ? std::optional{next_} : std::nullopt;
  }

  bool is_due(instant now) const noexcept {
    return claim_ == 0 && now >= next_;
  }

private:
  cost_pace pace_{10};
  std::uint64_t claim_ = 0; ///< the look under way
  instant begun_{};
  instant next_{};
  instant::duration took_{}; ///< the last one
};

} // namespace inbox
