#pragma once

#include <optional>

#include "inbox/admin/control_table.hpp"
#include "inbox/statements/statement.hpp"
#include "inbox/values/time.hpp"

namespace inbox {

/// Reads a control table over and over, and fills no server's log with errors:
/// a table that is missing is looked for first, and one that may not be read is
/// left alone for a minute. Used by one thread at a time, which waits for the
/// database.
class control_reader {
public:
  /// @param speaks outlives this.
  /// @param beside a queue's table.
  control_reader(const dialect& speaks, const table_name& beside)
    : table_{speaks, beside},
      lookup_{table_.lookup(), {}},
      steering_lookup_{table_.steering_lookup(), {}} {}

  /// @returns every line, and none while there is no table; `errc::statement`
  ///          when it may not be read, also while it is left alone.
  expected<std::vector<control_line>> read(connection& on, instant now);

  /// A query without a row as long as `read` would find no pause and no cancel,
  /// as it did the last time. Null when only `read` can tell what has changed.
  /// It lives as long as this, and stays as it is.
  const statement* probe() const noexcept;

private:
  control_table table_;
  statement lookup_;
  statement steering_lookup_;
  bool was_calm_ = false; ///< the last read found no pause and no cancel
  bool is_there_ = false;
  std::optional<failure> refused_;
  instant rests_until_{};
};

} // namespace inbox
