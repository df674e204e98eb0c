#pragma once

#include <deque>
#include <list>

#include "inbox/admin/call.hpp"
#include "inbox/admin/cancel.hpp"
#include "inbox/store/workflows/cancel_record.hpp"
#include "inbox/workflow/child.hpp"

namespace inbox {

/// Cancels a job as `row_cancel` does, and then its unfinished children and
/// theirs. The parent goes first, so that its last child cannot wake it. For a
/// job that was cancelled before, it cancels the children that are left.
///
/// A workflow that handles cancels gets a record in place of its end, and
/// cleans up when its last child wakes it.
class family_cancel {
public:
  /// @param call and `options` outlive this.
  /// @param queue of the job. For a child it may differ from the call's.
  family_cancel(const detail::admin_call& call, const cancel_options& options,
                const subscription& queue, value id,
                bool skips_running = false);

  /// Reports `in_work` while the job or one of its children is still running.
  expected<cancel_state> look();
  /// Whether `look` has to be called again.
  [[nodiscard]] bool is_open() const noexcept {
    return parent_ || has_open_children();
  }
  [[nodiscard]] cancel_report report(std::size_t index) const noexcept;

private:
  /// How the job has ended, if it has. Its row may be gone, or keep no error.
  enum class ending : std::uint8_t { unknown, cancelled, other };

  [[nodiscard]] store::executor tables() const {
    return {call_.link, call_.sql, queue_};
  }
  [[nodiscard]] bool has_open_children() const noexcept {
    return !untried_.empty() || !running_.empty();
  }
  void renew_parent();
  expected<void> read_job();
  expected<void> cancel_parent();
  expected<cancel_state> stop_parent();
  expected<void> end_parent();
  expected<void> ask_to_clean_up();
  expected<cancel_state> record_request();
  expected<void> follow_cleanup();
  expected<void> take_children(std::vector<child_status> children);
  expected<void> cancel_children();
  expected<void> start(const child_status& child);
  expected<void> look_at(std::list<family_cancel>::iterator child);

  const detail::admin_call& call_;
  const cancel_options& options_;
  subscription queue_;
  value id_;
  bool skips_running_;
  std::optional<row_cancel> parent_; ///< empty once its end is known
  cancel_state state_ = cancel_state::in_work;
  store::cancel_stage stage_ = store::cancel_stage::unhandled;
  ending ending_ = ending::unknown;
  std::string run_id_;
  std::uint64_t unread_ = 0;
  std::uint64_t unread_by_children_ = 0;
  /// The first one. It is returned once the other children are cancelled.
  std::optional<failure> child_error_;
  std::deque<child_status> untried_;
  std::list<family_cancel> running_;
};

/// The queue of a child. A table that nobody has described can only be a
/// standard table.
expected<subscription> queue_of_child(const child_status& child,
                                      const subscription& parent,
                                      std::span<const subscription> known);

} // namespace inbox
