#pragma once

#include "inbox/admin/call.hpp"

namespace inbox {

/// What a redrive does for dead workflows and parents, beyond their own rows.
class workflow_repair {
public:
  /// The arguments outlive this.
  workflow_repair(admin& api, const detail::admin_call& call,
                  const redrive_options& which)
    : api_(api), call_(call), which_(which) {}

  /// Checks the options, and redrives the children.
  expected<void> prepare(bool dry_run);

  /// For `mending_options::before_commit`. Counts the messages that it sets
  /// aside, and lists each job with a run in `may_fail_again`.
  expected<void> on_redriven(std::span<const value> ids,
                             const change_result& so_far,
                             change_result& counted);

  /// Whether one of those jobs still has a recorded failure. False if that
  /// cannot be read.
  [[nodiscard]] bool may_fail_again(const value& id) const;

  /// Whether the user has given each id.
  [[nodiscard]] bool are_ids_named() const noexcept {
    return !which_.ids.empty() && !which_.are_matches;
  }

private:
  expected<void> prepare_job(const value& id, bool dry_run);
  expected<void> repair_children(const std::string& run_id,
                                 const std::vector<std::string>& settled);
  expected<void> repair_child(const child_status& child);
  expected<void> forget_steps(const value& id, const std::string& run_id,
                              change_result& counted);
  expected<void> wait_for_children(const value& id, const value& run_id) const;

  admin& api_;
  const detail::admin_call& call_;
  const redrive_options& which_;
  std::map<std::string, std::string> run_ids_; ///< by the `id_text` of jobs
};

} // namespace inbox
