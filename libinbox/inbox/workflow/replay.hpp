#pragma once

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "inbox/workflow/step_record.hpp"

namespace inbox {

/// Decides what a workflow does at each step or wait, from what its earlier
/// attempts have recorded. Lives for one attempt. Does no I/O.
class replay {
public:
  enum class action : std::uint8_t {
    use_record, ///< Continue with what is recorded.
    run_step,   ///< Run the step and record its value.
    begin_wait, ///< Record the wait and put the job back.
    wait,       ///< The wait is recorded and not due.
    end_wait,   ///< The wait is recorded and due.
  };

  struct decision {
    action what = action::use_record;
    /// The stored record, or the one to store.
    step_record record{};
  };

  explicit replay(std::vector<step_record> recorded = {});

  /// The workflow has reached a step or a wait.
  /// @param timeout counts from the first attempt that reached the wait.
  /// @returns `errc::invalid_setting` for an invalid or repeated name, and past
  ///          `max_workflow_steps`.
  expected<decision> reach(step_kind kind, const std::string& name,
                           std::optional<duration> timeout, time_point now);

private:
  expected<void> take_name(const std::string& name);

  std::map<std::pair<step_kind, std::string>, step_record> recorded_;
  std::set<std::string> reached_;
};

} // namespace inbox
