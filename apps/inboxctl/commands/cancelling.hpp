#pragma once

#include <string>
#include <vector>

#include "workspace.hpp"

namespace inboxctl {

/// A row, and where it stands as `list` says it; beside that "ended", "due" for
/// one that is ready or in work, "unknown" for one that the queue does not
/// have, and "untouched" for one that an interrupted command did not come to.
struct row_found {
  inbox::value id;
  std::string state;

  bool is_in_work() const { return state == "in-work"; }
};

/// Where rows of the workspace's first queue stand. Changes nothing.
inbox::expected<std::vector<row_found>>
find_rows(const workspace& work, inbox::connection& on,
          const std::vector<inbox::value>& ids);

/// Cancels rows of the workspace's first queue, and waits until none of them is
/// in work any more; no longer than `wait`, or until this process is told to
/// stop.
inbox::expected<std::vector<row_found>>
cancel_rows(const workspace& work, inbox::connection& on,
            const std::vector<inbox::value>& ids, inbox::duration wait,
            const reporter& tell);

} // namespace inboxctl
