#pragma once

#include "inbox/delivery/delivery.hpp"
#include "inbox/values/outcome.hpp"

namespace inbox {

/// What a decision on a delivery's end found worth a warning.
enum class settle_note : std::uint8_t {
  none,
  no_retry_after, ///< A delayed retry returned at once: no column (C-123).
  capped,         ///< The cap turned a retry into a dead letter (C-126).
  too_old,        ///< And so did the row's age.
  expired,        ///< The job was discarded because it did not start in time.
};

struct decided {
  settlement end;
  settle_note note = settle_note::none;
};

/// Maps an outcome to the event that settles the row. Pure. The cap compares
/// the attempt from before the claim; it and the greatest age act on retry and
/// retry_after alone.
decided settle(const delivery& d, const outcome& answer);

/// Ends a row that no handler can read: it goes to the dead letters at once
/// or, where the queue has none, as `later` says.
decided keep(const delivery& d, const outcome& later);

/// Ends a row that somebody cancelled, as `drop` does.
decided cancel(const delivery& d);

/// The end of a delivery that came with more attempts than the cap allows,
/// before any handler runs (B74); nothing when it may run.
std::optional<decided> over_cap(const delivery& d);

/// The end of a row whose delivery does not count: it was claimed ahead and
/// never started, or its handler was interrupted.
settlement release(const delivery& d);

/// Whether the token tells afterwards if this end was written. Where it gives
/// the row back with the attempt that it had, the next claim of the same second
/// takes an equal token.
bool is_told_by_token(const settlement& end, const table& t) noexcept;

/// Characters of a reason that are kept at most.
inline constexpr std::size_t longest_error = 1000;

/// Characters of a row's history that are kept: its newest lines.
inline constexpr std::size_t longest_history = 8000;

/// A reason as the column `last_error` takes it.
std::string error_text(std::string_view reason);

/// The job's own limit or, where that is NULL or allows no attempt, its
/// queue's.
std::optional<std::uint64_t> attempt_limit(const delivery& job) noexcept;
[[nodiscard]] bool is_last_attempt(const delivery& job) noexcept;

} // namespace inbox
