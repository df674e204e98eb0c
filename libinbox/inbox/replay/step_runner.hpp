#pragma once

#include <nlohmann/json_fwd.hpp>

#include "inbox/replay/run_journal.hpp"

namespace inbox {

namespace detail {
class operation;
} // namespace detail

/// Calls the functions of one attempt's steps. Each error that it returns ends
/// the attempt.
class step_runner {
public:
  /// The arguments outlive this.
  step_runner(const workflow_environment& environment, const context& job,
              run_journal& journal)
    : environment_(environment), job_(job), journal_(journal) {}

  /// Refuses to begin new work of that name once the attempt is to stop.
  expected<void> may_begin(const std::string& name) const;

  /// Calls the step and puts its value into `record`, which the caller commits.
  expected<void> run(detail::operation& step, step_record& record) {
    return call(step, record, nullptr);
  }

  /// Calls the step, and commits its writes together with its record.
  expected<void> run_in_transaction(detail::operation& step, step_record record,
                                    bool awaits_cancel);

  /// Why the function of the last step failed, if that was its own fault: it
  /// threw, returned an error or timed out. Returns it once.
  std::optional<failure> take_failed_try() {
    return std::exchange(failed_try_, {});
  }

  /// See `steps::stopping`.
  std::stop_token stopping() const noexcept {
    return timed_stop_ ? timed_stop_->get_token() : job_.stopping();
  }

  /// The key of the step that is running. Throws outside of one.
  std::string idempotency_key();

private:
  expected<void> call(detail::operation& step, step_record& record,
                      lent_client* writes_by);
  expected<void> call_untraced(detail::operation& step, step_record& record,
                               lent_client* writes_by);
  /// What `operation::run` returns, or why the try has failed.
  expected<nlohmann::json> try_once(detail::operation& step,
                                    lent_client* writes_by);
  expected<void> call_lent(detail::operation& step, step_record& record,
                           lent_client& lent);

  const workflow_environment& environment_;
  const context& job_;
  run_journal& journal_;
  const detail::operation* running_ = nullptr;
  std::optional<std::stop_source> timed_stop_; ///< of a running step
  std::optional<failure> failed_try_;
};

/// Gives a recorded value to the operation that awaits it.
/// @returns `errc::undecodable` if the value does not have the awaited type.
expected<void> decode_record(detail::operation& awaited,
                             const step_record& record);

/// Gives the results of finished children to the operation that awaits them.
/// Long results are read a page at a time, and only if it takes results.
expected<void> decode_children(const run_journal& journal,
                               detail::operation& awaited,
                               const step_record& record,
                               std::span<const store::stored_child> children);

} // namespace inbox
