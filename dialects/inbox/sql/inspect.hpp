#pragma once

#include <array>
#include <optional>
#include <span>

#include "inbox/sql/writer.hpp"

namespace inbox::sql {

/// Where a row of a queue stands.
enum class row_state : std::uint8_t {
  ready,     ///< Due, and nobody holds it.
  delayed,   ///< Not due yet; or never, when its due time does not read.
  in_work,   ///< Somebody holds it.
  processed, ///< Finished, and kept in the table.
};

inline constexpr std::array row_states{row_state::ready, row_state::delayed,
                                       row_state::in_work,
                                       row_state::processed};

constexpr std::string_view to_string(row_state s) noexcept {
  switch (s) {
    case row_state::ready: return "ready";
    case row_state::delayed: return "delayed";
    case row_state::in_work: return "in-work";
    case row_state::processed: return "processed";
  }
  return "unknown";
}

/// How one database spells what tells a row's state. What the fragments refer
/// to outlives this. Inspections change nothing. In the row lock form they lock
/// the free rows for as long as they run, by the weakest lock there is: that
/// others hold a lock shows only by what SKIP LOCKED leaves out.
struct inspection {
  const dialect& speaks;
  const subscription& of;
  fragment due; ///< The row is due. Empty where every row is.
  fragment age; ///< Seconds since the row became due; empty without a due time.
  std::vector<fragment> order; ///< The claim order.
  fragment free; ///< No lease holds the row. Empty in the forms without one.
  /// What stands around the select of the free rows, in the row lock form.
  std::string_view begin_free = "WITH free AS MATERIALIZED (";
  std::string_view end_free = " FOR SHARE SKIP LOCKED) ";
  /// Somebody holds the row's key, in the advisory form. Empty where the
  /// database cannot tell: such rows count as ready.
  fragment key_is_held{};
  /// Bounds an index of due times to the rows that are not due. Empty where
  /// none would serve.
  fragment later{};
  /// False counts rows in work as ready in the row lock form, and locks none.
  bool tells_locked = true;
};

/// Whether rows in work are those that a read by SKIP LOCKED leaves out. Never
/// with `workers_by_key`: a claim would pass over what that read has locked,
/// and take a later row of the same key.
bool looks_at_locks(const inspection& how);

/// Counts rows by state and attempt. The columns are the state, the attempt
/// (NULL where the table counts none), the rows and the greatest age in
/// seconds.
statement count_rows(const inspection& how);

/// Counts the dead letters; nothing for a queue that keeps none.
std::optional<statement> count_dead(const inspection& how);

/// Lists rows in claim order: id, group, state, attempt, retry_after,
/// locked_until, processed_at and last_error. What the table does not have is
/// NULL.
/// @param only lists the rows of this state alone.
statement list_rows(const inspection& how, std::optional<row_state> only,
                    std::uint32_t limit);

/// Lists dead letters, with the same columns: in claim order or, from a table
/// of their own, by their ids. Nothing for a queue that keeps none.
std::optional<statement> list_dead(const inspection& how, std::uint32_t limit);

/// Finds a row, if there is any that is due or held by somebody.
statement find_work(const inspection& how);

/// What `dialect::look` answers: statements that somebody may run every few
/// seconds, or on a click, over a table of any size.
look_statements look(const inspection& how);

/// Refuses a table that does not exist, by `errc::schema`.
tl::unexpected<failure> missing_table(const table_name& t);

} // namespace inbox::sql
