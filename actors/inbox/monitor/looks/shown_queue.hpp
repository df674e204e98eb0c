#pragma once

#include "inbox/statements/driver.hpp"

namespace inbox::actors {

/// A queue of which something is shown, and what looks at it.
struct shown_queue {
  subscription of;
  look_statements by;

  /// @returns what `dialect::look` refuses.
  static expected<shown_queue> make(subscription of, const database& in);
};

/// Runs one of its statements.
/// @param id of the row that it is about, if any.
expected<shared_rows> ask(connection& on, const shown_queue& queue,
                          const statement& what, const value& id = {});

} // namespace inbox::actors
