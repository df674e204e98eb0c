#pragma once

#include <cstdint>
#include <optional>
#include <span>

#include "inbox/values/error.hpp"

namespace inbox {

/// Locks that every process of a database sees, each a number of at most 62
/// bits. The database frees them by itself when their holder ends, however it
/// ends. One thread at a time.
class number_locks {
public:
  virtual ~number_locks() = default;

  /// Once, before the others.
  virtual expected<void> open() = 0;

  /// Locks one of these numbers; waits for none.
  /// @param of none that this object holds, which would be had twice.
  /// @returns nothing while others hold all of them.
  virtual expected<std::optional<std::int64_t>>
  lock_one(std::span<const std::int64_t> of) = 0;

  virtual expected<void> unlock(std::int64_t number) = 0;

  /// True once nothing is locked any more, since the session has ended.
  virtual bool is_lost() const noexcept { return false; }

  /// Ends a call that waits for a server, and the connection. Any thread.
  virtual void interrupt() noexcept {}
};

} // namespace inbox
