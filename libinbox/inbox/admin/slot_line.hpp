#pragma once

#include <optional>

#include "inbox/admin/control_table.hpp"
#include "inbox/values/time.hpp"

namespace inbox {

/// Which slot of a schedule was taken last, as all processes know it: its line
/// in the table "inbox_control". The calling thread waits for the database.
class slot_line {
public:
  struct last {
    time_point slot;
    std::string text; ///< as the line has it
  };

  /// @param speaks outlives this.
  /// @param beside the table that gets the rows.
  slot_line(const dialect& speaks, const table_name& beside,
            std::string schedule)
    : lines_{speaks, beside}, name_{std::move(schedule)} {}

  /// @returns nothing when no process has begun the line, and
  ///          `errc::wrong_type` when somebody wrote no time into it.
  expected<std::optional<last>> read(connection& on) const;

  /// The same. Begins the line with this moment if nobody has, and makes the
  /// table: so no slot before the schedule was missed.
  expected<last> begin(connection& on, time_point now) const;

  /// @returns false when another process has taken a slot since.
  expected<bool> take(connection& on, time_point slot, const last& since) const;

private:
  control_table lines_;
  std::string name_;
};

} // namespace inbox
