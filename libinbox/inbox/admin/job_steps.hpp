#pragma once

#include <vector>

#include "inbox/workflow/child.hpp"
#include "inbox/workflow/job_signal.hpp"
#include "inbox/workflow/step_record.hpp"

namespace inbox {

/// A step or a wait of a workflow, as `admin::steps` returns it.
struct step_summary : step_record {
  /// How many of a step's children are listed.
  static constexpr std::size_t listed_children = 100;

  std::vector<child_status> children{};  ///< the first ones that it waits for
  std::uint64_t child_count = 0;         ///< all of them
  std::uint64_t unfinished_children = 0; ///< those that have not ended
};

} // namespace inbox
