#pragma once

#include <cstdint>
#include <string_view>

namespace inbox {

/// What happens to a row, and with it which statements run.
enum class event : std::uint8_t {
  claim,       ///< Takes due rows into work.
  acquire,     ///< Takes a row a claim only selected: writes the lease into
               ///< it, or counts and reads it once its key is locked.
  fetch,       ///< Reads rows by their ids.
  ack,         ///< The handler is done with the row.
  retry,       ///< Back into the queue at once.
  retry_after, ///< Back into the queue, due later.
  snooze,      ///< The same, with the attempts from before its claim.
  release,     ///< Claimed and never started: as if it had not been claimed.
  discard,     ///< Finished without success; the same statement as `ack`.
  dead_letter, ///< Moved to another group or table.
  extend,      ///< The lease goes on.
  clear_lease, ///< After a custom settlement: the row has no lease any more.
  held,        ///< Reads back whether a delivery still holds its row.
  insert,      ///< A new row.
  guard,       ///< FIFO: keeps other claims of the group off until the
               ///< transaction of this one ends.
  lock,        ///< Advisory form: takes a key.
  unlock,      ///< Advisory form: gives a key back.
  recover,     ///< Outbox: finds the records that wait.

  try_lock, ///< Locks rows that are still held, and skips those that another
            ///< transaction has locked.
  peek,     ///< Reads without a lock whether a delivery still holds its row.
};

/// How many there are.
inline constexpr std::uint8_t event_count = 20;

/// Whether the row goes back into the queue.
constexpr bool comes_back(event e) noexcept {
  using enum event;
  return e == retry || e == retry_after || e == snooze || e == release;
}

/// Whether it goes back with a time from which it is due.
constexpr bool is_delayed(event e) noexcept {
  return e == event::retry_after || e == event::snooze;
}

/// The event as descriptions and files name it.
constexpr std::string_view to_string(event e) noexcept {
  switch (e) {
    case event::claim: return "claim";
    case event::acquire: return "acquire";
    case event::fetch: return "fetch";
    case event::ack: return "ack";
    case event::retry: return "retry";
    case event::retry_after: return "retry_after";
    case event::snooze: return "snooze";
    case event::release: return "release";
    case event::discard: return "discard";
    case event::dead_letter: return "dead_letter";
    case event::extend: return "extend";
    case event::clear_lease: return "clear_lease";
    case event::held: return "held";
    case event::insert: return "insert";
    case event::guard: return "guard";
    case event::lock: return "lock";
    case event::unlock: return "unlock";
    case event::recover: return "recover";
    case event::try_lock: return "try_lock";
    case event::peek: return "peek";
  }
  return "unknown";
}

} // namespace inbox
