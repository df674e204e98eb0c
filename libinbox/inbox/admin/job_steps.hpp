#pragma once

#include <map>
#include <vector>

#include "inbox/workflow/child.hpp"
#include "inbox/workflow/job_signal.hpp"
#include "inbox/workflow/step_record.hpp"

namespace inbox {

/// A step or a wait of a workflow, as `admin::steps` returns it.
struct step_summary : step_record {
  /// How many of a step's children are listed.
  static constexpr std::size_t listed_children = 100;

  /// Some of its children: failed ones first, then unfinished ones.
  std::vector<child_status> children{};
  std::uint64_t child_count = 0;         ///< all of them
  std::uint64_t unfinished_children = 0; ///< those that have not ended
  /// How many children are in each state that occurs.
  std::map<child_state, std::uint64_t> children_by_state{};
  /// True for a signal that came early, if the records prove that the workflow
  /// has not read it. They can do so only while the workflow waits.
  bool is_unread = false;
  /// For the request of `steps::ask`: the request and its reply as one step.
  /// Its result is the reply, or the error if it has failed.
  std::optional<step_record> ask{};
  std::string asked_actor{}; ///< "QUEUE/KEY" of that request, up to 40 bytes
  bool is_reply = false;     ///< whether another step's `ask` includes it
};

} // namespace inbox
