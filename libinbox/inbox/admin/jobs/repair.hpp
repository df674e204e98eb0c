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

  /// For `mending_options::before_commit`.
  expected<void> on_redriven(std::span<const value> ids);
  /// Leaves what was rolled back out of the report.
  void after_transaction(bool is_committed);

  /// See `change_result::may_fail_again`. A job that cannot be read is left
  /// out.
  [[nodiscard]] std::vector<value> find_unrepaired() const;

  [[nodiscard]] std::uint64_t messages_set_aside() const noexcept {
    return messages_set_aside_;
  }

  /// Whether the user has given each id.
  [[nodiscard]] bool are_ids_named() const noexcept {
    return !which_.ids.empty() && !which_.are_matches;
  }

private:
  expected<void> prepare_job(const value& id, bool dry_run);
  expected<void> repair_children(const std::string& run_id,
                                 const std::vector<std::string>& settled);
  expected<void> repair_child(const child_status& child);
  expected<void> forget_steps(const value& id, const std::string& run_id);
  expected<void> wait_for_children(const value& id, const value& run_id) const;

  admin& api_;
  const detail::admin_call& call_;
  const redrive_options& which_;
  std::vector<std::pair<value, std::string>> redriven_; ///< ids and run ids
  std::uint64_t messages_set_aside_ = 0;
  std::size_t committed_redrives_ = 0;
  std::uint64_t committed_set_aside_ = 0;
};

} // namespace inbox
