#pragma once

#include "inbox/statements/bindings.hpp"

namespace inbox::actors {

/// A queue of which something is shown, and what looks at it.
struct shown_queue {
  subscription of;
  look_statements by;

  /// @returns what `dialect::look` refuses.
  static expected<shown_queue> make(subscription of, const database& in) {
    return in.speaks().look(of).map([&of](look_statements by) {
      return shown_queue{std::move(of), std::move(by)};
    });
  }
};

} // namespace inbox::actors
