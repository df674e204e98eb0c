#pragma once

#include <deque>

#include "inbox/statements/trip.hpp"

namespace inbox {

/// What is to be written, gathered while earlier trips run. A claim joins the
/// settlements that leave with it, and leaves alone when none wait.
struct settlement_batch {
  std::vector<settlement> ends;
  std::vector<settlement> read_backs; ///< Their outcome is unknown.
  std::deque<claim_order> claims;

  /// True when the next trip would carry a settlement or a read-back.
  bool has_settlements() const noexcept {
    return !ends.empty() || !read_backs.empty();
  }

  /// Takes out the next trip, without its statements.
  /// @param most settlements of one trip, and as many read-backs.
  trip take(std::size_t most);
};

} // namespace inbox
