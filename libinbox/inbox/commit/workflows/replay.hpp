#pragma once

#include <map>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "inbox/values/value.hpp"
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

  /// The record of a signal that the workflow has not read; null without one.
  [[nodiscard]] const step_record* find_signal(const std::string& name) const;
  /// The signal that came first among those unread ones; null if none has come.
  [[nodiscard]] const step_record*
  first_signal_of(std::span<const std::string> names) const;
  /// Takes a signal out that has won a race, or whose wait has ended with it.
  std::optional<step_record> take_signal(const std::string& name, bool is_read);

  /// Whether a step, a wait or the winner of a race has had that name.
  [[nodiscard]] bool has_reached(const std::string& name) const {
    return reached_.contains(name);
  }

  /// The workflow has reached `steps::changed`. The record has the answer, and
  /// is new if the action is `run_step`.
  expected<decision> reach_change(const std::string& name, time_point now);

  /// Whether a step or a wait has ended beyond those that were replayed.
  [[nodiscard]] bool has_later_result() const;
  /// Whether an earlier attempt has gone on after the signal that this one has
  /// just reached. The signal's own record shows only that it was sent.
  [[nodiscard]] bool has_passed_signal(const std::string& name) const;
  /// The names of the signals that this round has read.
  [[nodiscard]] std::span<const value> read_signals() const noexcept {
    return current_.read_signals;
  }
  /// The record that makes `has_passed_signal` true.
  static step_record signal_marker(const std::string& name, time_point now);

  /// The record that accompanies a `receive`, and has the key of its request.
  static step_record request_marker(const step_record& receive,
                                    const std::string& key);
  /// The key of the request that the `receive` of that name has taken, if any.
  [[nodiscard]] std::string request_key(const std::string& name) const;

  /// Whether the workflow handles cancels, and knows of none.
  [[nodiscard]] bool may_be_cancelled() const noexcept {
    return cancel && cancel->state == step_state::done;
  }
  /// The wait or step that has received a cancel.
  [[nodiscard]] std::optional<std::string> cancelled_at() const;

  /// Whether the workflow has waited or restarted before.
  [[nodiscard]] bool has_resumed() const noexcept { return has_resumed_; }
  /// How often it has restarted.
  [[nodiscard]] std::int64_t round() const noexcept { return round_; }

  /// What a restart leaves behind in the database.
  struct ended_round {
    std::vector<value> read_signals{};
    bool has_children = false;
  };
  /// Begins the next round, which keeps the unread signals.
  ended_round restart();

  /// The record of `steps::handle_cancel`, which outlasts restarts.
  std::optional<step_record> cancel;

private:
  expected<void> take_name(const std::string& name);
  [[nodiscard]] bool has_unreached(std::int64_t after) const;

  std::map<std::pair<step_kind, std::string>, step_record> recorded_;
  std::set<std::string> reached_;
  ended_round current_;
  std::int64_t round_ = 0;
  std::int64_t replayed_ = 0; ///< the highest position of a replayed record
  bool has_resumed_ = false;
};

} // namespace inbox
