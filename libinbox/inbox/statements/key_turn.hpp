#pragma once

#include <array>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "inbox/statements/schema_source.hpp"

namespace inbox {

/// A place among the jobs of one key, in claim order.
struct turn_position {
  std::int64_t priority = 0;
  time_point due{};
  std::int64_t id = 0;

  friend auto operator<=>(const turn_position&, const turn_position&) = default;
};

/// One key's part of a claim.
struct key_turn {
  value key; ///< NULL stands for the jobs without a key.
  std::uint32_t jobs = 1;
  /// Earlier jobs are left for a later claim, which spares this one the index
  /// entries of finished jobs. Only Postgres uses it.
  std::optional<turn_position> from{};
  /// Of the last job that the turn is meant for, if that is known. It may get
  /// later jobs, because another process was first.
  std::optional<std::int64_t> last_priority{};
};

/// The values of `placeholder::meaning::turn`, by their position.
enum class turn_part : std::uint8_t { key, jobs, priority, due, id };

inline placeholder turn_placeholder(turn_part part) noexcept {
  return {.what = placeholder::meaning::turn,
          .column = static_cast<std::uint16_t>(part)};
}

/// The key and the number of jobs.
std::vector<value> values_of_turn(const key_turn& turn);

/// An array for each part, with the keys as text.
std::vector<value> arrays_of_turns(std::span<const key_turn> turns);

/// How the keys of a queue take turns.
struct turn_statements {
  /// Where a scan of the keys begins. NULL is the lowest key.
  enum class scan : std::uint8_t { from_start, after_null, after_key };

  /// Postgres claims for all turns at once. Its scans bind a key as text, and
  /// return one job for each of `turn_part::jobs` keys.
  bool takes_arrays = false;
  statement claim{};
  /// By `scan`: the key and the sort columns of jobs that may be claimed, by
  /// key and in claim order.
  std::array<statement, 3> scans{};

  /// The index that both need, which is built without blocking writers.
  index_advice index{};
  /// Reads the jobs of turns without taking them. It binds what `claim` binds,
  /// and returns the columns of a scan.
  statement preview{};
};

/// Whether the queue's claims are planned: it is fair or has limits, and its
/// leases are taken by built-in claims.
bool plans_claims(const subscription& queue) noexcept;

/// Whether the queue needs `turn_statements`.
bool takes_turns(const subscription& queue) noexcept;

/// Whether the index of `turns` exists and is usable. Blocks.
expected<bool> has_turn_index(connection& link, const turn_statements& turns);

/// A key as Postgres casts it to text.
std::string turn_key_text(const value& key);

} // namespace inbox
