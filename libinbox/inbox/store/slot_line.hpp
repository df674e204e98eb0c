#pragma once

#include <optional>

#include "inbox/schedule/cron_expression.hpp"
#include "inbox/store/control/control_scope.hpp"
#include "inbox/values/time.hpp"

namespace inbox {

/// Which slot of a schedule was taken last, as all processes know it. The
/// calling thread waits for the database.
///
/// Three kinds of control rows hold that:
/// - "schedule_cursor" belongs to the table, the queue and the schedule's name.
///   It has the last slot and the expression.
/// - "schedule" belongs to the name alone, and is all that release 3c8a5c5
///   knows. It advances in the same transaction, so that such a process does
///   not take the slot again.
/// - "schedule_mark" repeats the value that this class last wrote there. If the
///   two differ, an older process has taken a slot, or an operator has set the
///   time, and the cursor follows.
class slot_line {
public:
  /// A "schedule" row and its mark.
  struct shared_row {
    control_table table;
    time_point slot;
    std::string text; ///< empty if the row is missing
    std::optional<std::string> mark;

    bool is_foreign() const { return mark != text; }
  };

  struct last {
    time_point slot;
    std::string expression{}; ///< under which it was taken

    // The rows as they were read, which `take` expects to find.
    shared_row shared;
    std::string cursor_name{};
    std::optional<std::string> cursor{};
  };

  /// @param speaks and `queue`, which gets the jobs, outlive this.
  slot_line(const dialect& speaks, const subscription& queue,
            std::string schedule, cron_expression times)
    : sql_{speaks},
      queue_{queue},
      name_{std::move(schedule)},
      times_{std::move(times)} {}

  /// @returns nothing when no process has begun the line, and
  ///          `errc::wrong_type` when somebody wrote no time into it.
  expected<std::optional<last>> read(connection& on) const;

  /// Like `read`, but creates the table and the rows that are missing. A new
  /// schedule begins at `now`, so it has missed no slot.
  expected<last> begin(connection& on, time_point now) const;

  /// Call it once when a process starts. If the expression has changed, the
  /// schedule goes on from `now`: nobody had asked for its earlier slots.
  expected<void> start(connection& on, time_point now) const;

  /// Moves the schedule to `slot`, under this expression. Call it in a
  /// transaction, and roll that back unless it returns true.
  /// @returns false when another process has taken a slot since.
  expected<bool> take(connection& on, time_point slot, const last& since) const;

private:
  expected<last> read_in(connection& on, const control_scope& scope,
                         time_point now) const;
  expected<void> read_cursor(const control_scope::lines& rows,
                             last& into) const;
  std::string guess_expression(const shared_row& row) const;
  /// @returns false if it had to write, so that the rows must be read again.
  expected<bool> complete(connection& on, const last& found) const;
  std::string expression() const;

  const dialect& sql_;
  const subscription& queue_;
  std::string name_;
  cron_expression times_;
};

} // namespace inbox
