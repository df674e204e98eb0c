#pragma once

#include <optional>
#include <span>

#include "inbox/sql/records.hpp"
#include "inbox/statements/conditions.hpp"
#include "inbox/statements/writer.hpp"

namespace inbox::sql {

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
  fragment after{}; ///< The row comes after the previous page of a list.
  fragment now = bound(placeholder::meaning::now); ///< By the queue's clock.
  /// Converts the column `$`, which may be of a JSON type, to text.
  std::string_view as_text = "$";
  /// The function that makes times comparable; empty if they need none.
  std::string_view instant_function{};
  /// Aggregates the lowest value of `?`, which may be of any type of id.
  std::string_view minimum = "min(?)";
};

/// Whether rows in work are those that a read by SKIP LOCKED leaves out. Never
/// with `workers_by_key`: a claim would pass over what that read has locked,
/// and take a later row of the same key.
bool looks_at_locks(const inspection& how);

/// What `dialect::administer` returns.
expected<statement> administer(inspection how, const admin_query& what,
                               const record_style& style = {});

/// What `dialect::look` answers: statements that somebody may run every few
/// seconds, or on a click, over a table of any size.
look_statements look(const inspection& how);

/// Refuses a table that does not exist, by `errc::schema`.
std::unexpected<failure> missing_table(const table_name& t);

} // namespace inbox::sql
