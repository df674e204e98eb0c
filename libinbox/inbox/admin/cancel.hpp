#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "inbox/admin/results.hpp"
#include "inbox/statements/statement_set.hpp"
#include "inbox/statements/trip.hpp"
#include "inbox/store/control/control_scope.hpp"
#include "inbox/store/pause.hpp"
#include "inbox/values/time.hpp"

namespace inbox {

/// Ends one row for good, as `drop` does, whoever has it: call `look`, each
/// second at least, until the row is not in work any more. Meanwhile a line of
/// the control table has the services tell its handler, and this takes the line
/// back when it goes. Used by one thread, which waits for the database.
///
/// A database that gives an id out again, as SQLite does without AUTOINCREMENT,
/// may have another row by then.
class row_cancel {
public:
  /// @param on and `speaks` outlive this.
  /// @param id of the type that the table's id has.
  /// @param by who asks.
  row_cancel(connection& on, const dialect& speaks, const subscription& queue,
             value id, std::string by);
  ~row_cancel();
  row_cancel(const row_cancel&) = delete;
  row_cancel& operator=(const row_cancel&) = delete;

  /// Ends the row if nobody holds it, and has its handler told otherwise.
  /// @returns `cancelled`, `in_work` or `not_found`.
  expected<cancel_state> look();

  /// In place of `look`: ends the row if nobody holds it, and stops no handler.
  expected<cancel_state> end_unclaimed();

  /// In place of `look`: asks a workflow's step to stop for its clean-up.
  expected<void> stop_step();

private:
  /// Takes the row as a claim does, and ends it.
  expected<cancel_state> end_if_free(time_point now);
  expected<cancel_state> end(const claimed_rows& taken, time_point now);
  expected<cancel_state> find() const;
  expected<void> tell(time_point now);

  connection& on_;
  const dialect& speaks_;
  subscription of_; ///< a queue of that row alone
  value id_;
  std::string by_;
  std::optional<control_scope> scope_; ///< set before the line is written
  control_line line_;
  shared_statements statements_;
  bool is_told_ = false;
};

} // namespace inbox
