#pragma once

#include <cstdint>
#include <string_view>

namespace inbox {

/// What a placeholder stands for. A statement is built once and holds
/// meanings; `bind` turns them into values each time it runs.
struct placeholder {
  enum class meaning : std::uint8_t {
    group, ///< The group the subscription reads.
    now,   ///< The instant the trip read from its clock.
    limit, ///< Rows a claim may take; most claims write it as a literal.
    low_water_mark, ///< A due time no claimable row is expected to lie below.
    token,          ///< The lease end a claim or an extension writes.
    id,             ///< One row's id.
    ids,            ///< The ids of many rows: an array, or a list.
    held_token,     ///< The lease end the delivery holds.
    held_attempt,   ///< The attempt the row stores while the delivery holds it.
    most_attempt,   ///< The largest count the attempt column's type holds.
    retry_at,       ///< The instant a delayed retry becomes due.
    retry_delay,    ///< The same as microseconds from the database's now.
    destination,    ///< The group a dead letter moves to.
    error,          ///< Why a delivery failed; NULL when nobody said.
    key,            ///< The rendered lock key of a row, advisory form.
    value,          ///< A column's value in an insert; `column` says which.
    only_row,       ///< The id of the one row that the description is about.
    mark,        ///< A part of a standard table's marks; `column` says which.
    due_horizon, ///< Jobs with a later due time need not be read.
    turn,        ///< A part of a key's turn; `column` says which.
    skipped,     ///< The ids that a claim leaves out, as one text.
  };

  meaning what = meaning::id;
  /// For `value`, the position in `table::columns()`.
  std::uint16_t column = 0;

  friend bool operator==(const placeholder&, const placeholder&) = default;
};

constexpr std::string_view to_string(placeholder::meaning what) noexcept {
  switch (what) {
    case placeholder::meaning::group: return "group";
    case placeholder::meaning::now: return "now";
    case placeholder::meaning::limit: return "limit";
    case placeholder::meaning::low_water_mark: return "low mark";
    case placeholder::meaning::token: return "token";
    case placeholder::meaning::id: return "id";
    case placeholder::meaning::ids: return "ids";
    case placeholder::meaning::held_token: return "held token";
    case placeholder::meaning::held_attempt: return "held attempt";
    case placeholder::meaning::most_attempt: return "most attempt";
    case placeholder::meaning::retry_at: return "retry at";
    case placeholder::meaning::retry_delay: return "retry delay (microseconds)";
    case placeholder::meaning::destination: return "destination";
    case placeholder::meaning::error: return "error";
    case placeholder::meaning::key: return "key";
    case placeholder::meaning::value: return "value";
    case placeholder::meaning::only_row: return "the only row";
    case placeholder::meaning::mark: return "marks";
    case placeholder::meaning::due_horizon: return "due horizon";
    case placeholder::meaning::turn: return "turn";
    case placeholder::meaning::skipped: return "skipped jobs";
  }
  return "unknown";
}

} // namespace inbox
